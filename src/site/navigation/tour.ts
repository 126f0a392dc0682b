/** Page of the recommended reading order at `/start/`. */
export interface TourStop {
  readonly page: string;
  /** Short name of the page. */
  readonly name: string;
  readonly claim: string;
}

export const TOUR: readonly TourStop[] = [
  { page: 'plug', name: 'fsync and rename', claim: '“Saved” is not on the disk' },
  { page: 'isolation', name: 'Isolation levels', claim: 'You are not alone' },
  { page: 'once', name: 'Exactly once', claim: 'No answer is not a no' },
  { page: 'clocks', name: 'Whose clock is right?', claim: 'There is no “now”' },
  { page: 'two-phase-commit', name: 'Two-phase commit', claim: 'Whoever decides can die' },
  { page: 'raft', name: 'Raft', claim: 'So a majority decides' },
  { page: 'overload', name: 'Overload', claim: 'And all of them can drown' },
];
