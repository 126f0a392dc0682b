/** Recorded links of d334b5a whose result has changed, for one reason. */
export interface ChangedLinks {
  /** Number of affected links, by `topic/scenario`. */
  readonly links: Readonly<Record<string, number>>;
  /** `corrected`: the old result was wrong. `ambiguous`: the link fits both releases. */
  readonly kind: 'corrected' | 'ambiguous';
  readonly reason: string;
}

export const CHANGED_LINKS: readonly ChangedLinks[] = [
  {
    kind: 'corrected',
    reason: 'Undo restores the same letters at their places, where it typed new ones.',
    links: { 'crdt/skewed-clocks': 1, 'crdt/laptop-swapped': 1 },
  },
  {
    kind: 'corrected',
    reason: 'Two machines behind one carrier’s NAT meet at the addresses that they have there.',
    links: { 'nat/matrix': 3, 'nat/matrix-carrier': 12, 'nat/matrix-asked': 4 },
  },
  {
    kind: 'corrected',
    reason: 'A NAT draws from 64,512 ports, where it drew from 64,511: other guesses hit.',
    links: { 'nat/birthday': 8, 'nat/few-guesses': 1 },
  },
  {
    kind: 'ambiguous',
    reason: 'The frame or the moment exists in the session that has this name today as well.',
    links: { 'crdt/long-text': 4 },
  },
  {
    kind: 'ambiguous',
    reason: 'The number of the row belongs to another row today.',
    links: { 'nat/two-firewalls': 1, 'nat/ipv6': 1 },
  },
  {
    kind: 'ambiguous',
    reason: 'Frames from the twelfth on have moved by one.',
    links: { 'nat/same-carrier-mapped': 3 },
  },
];
