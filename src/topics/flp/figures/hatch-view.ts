import { formatInteger } from '../../../lab/format.ts';
import type { Hatch } from '../engine/run/hatches.ts';
import type { Tally } from '../engine/run/tally.ts';
import type { FlpState } from '../engine/run/types.ts';

interface HatchView {
  /** A line of the model, and what is written in its place. */
  readonly old: string;
  readonly instead: string;
  /** What was counted, in the model as it is and as edited. */
  readonly rows: readonly {
    readonly what: string;
    readonly before: string;
    readonly after: string;
  }[];
  readonly impossible: string;
}

const EDITS: Readonly<Record<Hatch, Omit<HatchView, 'rows'>>> = {
  deadlines: {
    old: 'A message takes any number of steps.',
    instead: 'A message takes 6 steps at most, and a timeout is longer than all that together.',
    impossible:
      'What stays impossible is to keep the promise when the network breaks it: one message later than its deadline, and two may decide differently again.',
  },
  detector: {
    old: 'Nobody can find out who has stopped.',
    instead: 'A detector names those who have stopped, and never one who lives.',
    impossible:
      'What stays impossible is to build this detector in the old model. Real ones are wrong for a while, and then ballots overtake each other again.',
  },
  'fair-coin': {
    old: 'How a coin falls is for the scheduler to choose.',
    instead: 'A coin falls by itself, 0 or 1 with equal chances.',
    impossible: 'What stays impossible is to say by when: every number of rounds can be exceeded.',
  },
};

export function hatchView(state: FlpState, before: Tally | null, after: Tally | null): HatchView {
  const hatch = state.config.hatch!;
  return {
    ...EDITS[hatch],
    rows: hatch === 'fair-coin' ? chances(state) : counts(before, after),
  };
}

function counts(before: Tally | null, after: Tally | null): HatchView['rows'] {
  const show = (tally: Tally | null, of: (t: Tally) => number) =>
    tally ? formatInteger(of(tally)) : '…';
  const row = (what: string, of: (t: Tally) => number) => ({
    what,
    before: show(before, of),
    after: show(after, of),
  });
  return [
    row('configurations, one crash allowed', (t) => t.configurations),
    row('of them with two decisions', (t) => t.conflicted),
    row('ends where all that live have decided', (t) => t.decided),
    row('ends where somebody waits for good', (t) => t.waiting),
  ];
}

/** How often a coin was tossed in the run. */
function tossesIn(state: FlpState): number {
  let tosses = 0;
  for (let at = state.trail; at; at = at.before) tosses += at.coins.length;
  return tosses;
}

function chances(state: FlpState): HatchView['rows'] {
  const tosses = tossesIn(state);
  const half = (n: number) => (n === 0 ? '1' : `1/${2 ** n}`);
  return [
    { what: 'chance that the tosses so far fell so', before: 'chosen', after: half(tosses) },
    { what: 'chance of ten bad ones in a row', before: 'chosen', after: half(10) },
    { what: 'chance of bad ones for ever', before: 'chosen', after: '0' },
  ];
}
