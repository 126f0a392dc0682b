/** Texts and links by which an article is listed and left. */
export interface ArticleRow {
  readonly tagline: string;
  /** Main takeaway, in one sentence. */
  readonly lesson: string;
  /** ID of one of the topic's challenges. */
  readonly game: string;
  /** ID of the recommended page, and the reason to read it. */
  readonly next: string;
  readonly reason: string;
}

/** Rows by topic ID. */
export const ARTICLE_ROWS: Readonly<Record<string, ArticleRow>> = {
  plug: {
    tagline: 'What a power cut leaves of your file',
    lesson: 'Pages first, then the name: write, fsync, rename, fsync the folder.',
    game: 'save-it',
    next: 'lsm',
    reason: 'Changing a file is the dangerous part. Here is a store that never changes one.',
  },
  lsm: {
    tagline: 'Why your data is written six times',
    lesson: 'A delete is one more thing to write. The space returns with a merge.',
    game: 'lost-answer',
    next: 'raft',
    reason: 'The same log, on five machines. How many must have your write before it is safe?',
  },
  raft: {
    tagline: 'On three of five, and still lost',
    lesson: 'An entry is safe when a leader has copied one of its own term to a majority.',
    game: 'lose-a-saved-entry',
    next: 'paxos',
    reason: 'Raft lets only some machines lead. On this board anybody may, and nothing is lost.',
  },
  paxos: {
    tagline: 'Agreement is a board game',
    lesson: 'Who leads asks a majority, and passes on the latest vote.',
    game: 'any-vote-copied',
    next: 'flp',
    reason: 'Paxos never decides wrongly. But does it ever finish?',
  },
  flp: {
    tagline: 'Slow or dead? Nobody can tell',
    lesson: 'Slow looks like dead, so no protocol can promise to decide.',
    game: 'never-let-it-decide',
    next: 'overload',
    reason: 'So every timeout is a guess. See what happens when all of them guess at once.',
  },
  overload: {
    tagline: 'The server that works for nobody',
    lesson: 'A server that works for people who have left never catches up.',
    game: 'on-call',
    next: 'once',
    reason: 'You got no answer, and tried again. Was it done twice?',
  },
  once: {
    tagline: 'Charged twice, or not at all',
    lesson: 'What comes before the answer can happen twice. What comes after it, not at all.',
    game: 'mend-it',
    next: 'isolation',
    reason: 'Two retries can arrive in the same moment. Does a transaction keep them apart?',
  },
  isolation: {
    tagline: 'Twenty orders, two of them right',
    lesson: 'Two transactions can each be right, and wrong together.',
    game: 'nobody-on-call',
    next: 'crdt',
    reason: 'A database makes one of the two wait, or try again. What if neither may wait?',
  },
  crdt: {
    tagline: 'Two people type in the same place',
    lesson: 'All end with the same text. The algorithm decides if it makes sense.',
    game: 'make-the-shuffle',
    next: 'nat',
    reason: 'Two phones can merge without a server. But how do they find each other?',
  },
  nat: {
    tagline: 'The packet that dies to open the door',
    lesson: 'A packet that dies at their door opens yours.',
    game: 'thief',
    next: 'gossip',
    reason: 'Two machines have met. Now there are forty, and one of them has news.',
  },
};
