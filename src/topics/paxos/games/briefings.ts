/** What the page of a level tells a player who has not read the article. */
export interface Briefing {
  /** The level in a few words, for lists. */
  readonly teaser: string;
  /** Facts of Paxos that the level needs. */
  readonly background: string;
  readonly goal: string;
  /** The rule that is missing; absent if all are on. */
  readonly flaw?: string;
  readonly moves: string;
  /** Caption before the first move. */
  readonly prompt: string;
}

const TWO_VALUES = 'Get two different values chosen.';

/** The briefing of each level, in the order of `LEVELS`. */
export const BRIEFINGS: readonly Briefing[] = [
  {
    teaser: 'See Paxos work',
    background:
      'Five nodes, the acceptors, must agree on one value. In a numbered attempt, called a ballot, a proposer collects promises from a quorum of three, and then asks the acceptors to accept its value.',
    goal: 'Get green chosen: three acceptors have to accept it in one ballot.',
    moves:
      'You are the network, and each card is a message. Press a card to deliver it. With three promises on its mat, the proposer can propose a value.',
    prompt: 'Press “Start ballot 0”, and then press the cards to deliver them.',
  },
  {
    teaser: 'Split a simple vote',
    background:
      'Does agreement need all those messages? Let’s remove them, and bring back only what we turn out to need. The simplest design is a vote, in which three of five acceptors choose a value.',
    goal: 'Split the vote, so that no value can be chosen.',
    flaw: 'Each acceptor picks its own value.',
    moves: 'Press a piece to let its acceptor accept that value. Each acceptor votes once.',
    prompt: 'Press a piece to let its acceptor accept that value.',
  },
  {
    teaser: 'Overrule a decision',
    background:
      'A proposer can crash, so another must be able to take over with a higher ballot. From now on there are three acceptors, a quorum is two, and replies arrive at once.',
    goal: TWO_VALUES,
    flaw: 'A proposer skips phase 1, in which it asks the acceptors what they have accepted.',
    moves: 'Propose a value, deliver its cards, or start the next ballot.',
    prompt: 'Press a piece on R0’s mat to propose that value.',
  },
  {
    teaser: 'Break a promise',
    background:
      'A proposer now asks first, with a prepare message. Each acceptor reports the last value that it accepted, and promises to reject lower ballots. The board draws that promise as a wall.',
    goal: TWO_VALUES,
    flaw: 'An acceptor may accept a ballot below its promise.',
    moves:
      'Start a ballot, deliver a card, or propose a value. A card can wait as long as you like.',
    prompt: 'Start ballot 0, and deliver two of its prepare cards.',
  },
  {
    teaser: 'Revive an old value',
    background:
      'R0 accepted green in ballot 0, but ballot 1 overtook it and chose blue. Now R2 has started ballot 2. A proposer cannot see the board, only the reports on its mat.',
    goal: 'Get green chosen as well as blue.',
    flaw: 'A proposer may adopt any of the reported values.',
    moves: 'Deliver a card, or propose a value that a promise has reported.',
    prompt: 'Blue is chosen, and R2 has sent prepare(2). Which acceptors does it reach?',
  },
  {
    teaser: 'Make a node forget',
    background:
      'Every rule so far relies on what the acceptors remember. But disks are slow, so these acceptors keep their state only in memory. As always, a proposer may use any two of its promises.',
    goal: TWO_VALUES,
    flaw: 'A restart erases what an acceptor has promised and accepted.',
    moves: 'As before. You can also press an acceptor to crash it, and it restarts at once.',
    prompt: 'Start ballot 0, and get a value chosen first.',
  },
  {
    teaser: 'Attack the real thing',
    background:
      'Your six rules are all on, and together they are Paxos. Do any of your tricks still work: a late message, an old report or a crash?',
    goal: TWO_VALUES,
    moves:
      'As before. When you are out of ideas, press Give up. The computer then tries every order of moves, which completes the level.',
    prompt: 'Start ballot 0, and try the tricks of the earlier levels.',
  },
  {
    teaser: 'Stall it forever',
    background:
      'Paxos never chooses two values, but does it always choose one? R0 and R1 take turns as the proposer. A proposal is blocked once two acceptors have promised a higher ballot instead of accepting it.',
    goal: 'Get three proposals blocked, without any value being chosen.',
    moves: 'Start a ballot, deliver a card, or propose a value.',
    prompt: 'Start ballot 0, and get it as far as its proposal.',
  },
];
