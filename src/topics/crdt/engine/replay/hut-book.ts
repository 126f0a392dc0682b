/** Text typed without interruption; by default where the author's previous passage ended. */
export interface Passage {
  readonly text: string;
  /** Existing text after which the passage is typed. */
  readonly after?: string;
  /** Existing text that the passage replaces. */
  readonly replaces?: string;
  readonly atEnd?: true;
}

/** Passages that the two authors write between two full syncs. */
interface Chapter {
  readonly ana: readonly Passage[];
  readonly ben: readonly Passage[];
  /** Whether no operations are exchanged until the chapter ends. */
  readonly offline?: true;
}

const ana: readonly Passage[] = [
  {
    text: `Notes for whoever opens the hut first

The key is under the third stone from the left, not under the mat. Push the door while you turn it, for the wood swells in autumn. Open the shutters before you light anything, and look up the chimney for nests. If the path is wet, take the long way round by the bridge. It costs you ten minutes, and it has never cost anybody an ankle.

`,
  },
  {
    text: `Water

The pipe is shut off at the spring. Walk up, open the tap by a quarter turn, and wait until the air has gone. The first bucket is brown, the second is fine. If nothing comes at all, a leaf sits in the sieve. In frost, let the kitchen tap drip: water that moves does not freeze.

`,
  },
  { replaces: 'third stone', text: 'second stone' },
  {
    after: 'by the bridge.',
    text: ' The short way has a rope now, but I would not call it a path.',
  },
];

const ben: readonly Passage[] = [
  {
    text: `The stove

Small wood first, then two logs, and leave the lower flap open until it hums. Do not use the paper from the drawer: those are the maps. The kettle takes twelve minutes, so put it on before you take off your boots. When the room is warm, close the flap half way. Ash goes into the iron bucket and stays there overnight. Last year somebody trusted a plastic one, and the floor still shows it.

`,
  },
  { replaces: 'twelve minutes', text: 'a quarter of an hour' },
  {
    atEnd: true,
    text: `Food

Flour, salt and rice are in the tins, because of the mice. Please write down what you take, and bring the same next time. The onions under the stairs are for everybody. The chocolate behind the onions is mine, and I have counted it.

`,
  },
];

/** Source of the sample trace: a mountain hut's book, our own text of some 3,000 characters. */
export const HUT_BOOK: readonly Chapter[] = [
  { ana, ben },
  {
    offline: true,
    ana: [
      {
        atEnd: true,
        text: `Beds

There are eight, and six blankets, which works out if two people get on well. The bed by the window is the cold one, and has the stars. Shake everything out in the morning and hang it over the rail, unless there is wind. We once got a blanket back from the farmer on the other side of the valley.

`,
      },
    ],
    ben: [
      {
        atEnd: true,
        text: `To be mended

The third step creaks, and the lamp over the table flickers when the stove is shut. I have no idea why. Two new hinges are in the blue box, for the one who has a screwdriver.

`,
      },
    ],
  },
  {
    ana: [
      { after: 'creaks', text: ' (leave it, it tells us when somebody comes home late)' },
      { replaces: 'eight, and six blankets', text: 'eight, and seven blankets since Easter' },
      {
        after: 'does not freeze.',
        text: ' If it has frozen all the same, warm it with a towel and hot water, and never with a flame. Ask Ben how he knows.',
      },
    ],
    ben: [
      {
        atEnd: true,
        text: `When you leave

Empty the kettle and the pipe, rake out the stove, close the shutters, and turn the key twice. Take your rubbish with you, and somebody else’s too if it fits. Then stand still for a minute. It is a good place, and it was here before us.
`,
      },
      { replaces: 'and I have counted it', text: 'and there were nine pieces on Sunday' },
    ],
  },
  {
    offline: true,
    ana: [
      { atEnd: true, text: 'The first weekend of June is taken: my sister, and four children.\n' },
    ],
    ben: [{ atEnd: true, text: 'I am up there from the tenth on, and glad of company.\n' }],
  },
];
