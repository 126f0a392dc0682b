/** Built-in set of concurrent transactions. `lab isolation orders` accepts its ID. */
export interface Case {
  readonly id: string;
  readonly title: string;
  /** Initial value of each row, by key. */
  readonly start: Readonly<Record<string, number>>;
  /** Lines of each transaction, in the mini-language of `language/parse.ts`. */
  readonly txns: readonly (readonly string[])[];
  /** Invariant over the final rows, such as `ann + bob >= 1`. */
  readonly rule?: string;
}

export const CASES: readonly Case[] = [
  {
    id: 'dirty-write',
    title: 'Two writers of the same two rows',
    start: { x: 0, y: 0 },
    txns: [
      ['set x = 1', 'set y = 1', 'commit'],
      ['set x = 2', 'set y = 2', 'commit'],
    ],
  },
  {
    id: 'dirty-read',
    title: 'A read of what is rolled back',
    start: { x: 1 },
    txns: [
      ['set x = 2', 'rollback'],
      ['read x', 'commit'],
    ],
  },
  {
    id: 'intermediate-read',
    title: 'A read of a value that was not the last',
    start: { x: 1 },
    txns: [
      ['set x = 2', 'set x = 3', 'commit'],
      ['read x', 'commit'],
    ],
  },
  {
    id: 'circular',
    title: 'Each reads what the other is writing',
    start: { x: 0, y: 0 },
    txns: [
      ['set x = 1', 'read y', 'commit'],
      ['set y = 2', 'read x', 'commit'],
    ],
  },
  {
    id: 'non-repeatable',
    title: 'One row read twice',
    start: { x: 1 },
    txns: [
      ['read x', 'read x', 'commit'],
      ['set x = 2', 'commit'],
    ],
  },
  {
    id: 'read-skew',
    title: 'Two rows that belong together',
    start: { x: 50, y: 50 },
    txns: [
      ['read x', 'read y', 'commit'],
      ['set x = 40', 'set y = 60', 'commit'],
    ],
  },
  {
    id: 'phantom',
    title: 'The same question asked twice',
    start: { x: 1, y: 1 },
    txns: [
      ['find v = 1', 'find v = 1', 'commit'],
      ['insert z = 1', 'commit'],
    ],
  },
  {
    id: 'vanishing',
    title: 'Two writers, one reader (observed transaction vanishes)',
    start: { x: 0, y: 0 },
    txns: [
      ['set x = 1; set y = 1', 'commit'],
      ['set x = 2', 'set y = 2; commit'],
      ['read x', 'read y; commit'],
    ],
  },
  {
    id: 'lost-update',
    title: 'Both add 10 to what they read',
    start: { x: 50 },
    txns: [
      ['read x', 'set x = x + 10', 'commit'],
      ['read x', 'set x = x + 10', 'commit'],
    ],
  },
  {
    id: 'lost-update-add',
    title: 'The same, added by the database',
    start: { x: 50 },
    txns: [
      ['read x', 'add x 10', 'commit'],
      ['read x', 'add x 10', 'commit'],
    ],
  },
  {
    id: 'lost-update-for-update',
    title: 'The same, read FOR UPDATE',
    start: { x: 50 },
    txns: [
      ['read x for update', 'set x = x + 10', 'commit'],
      ['read x for update', 'set x = x + 10', 'commit'],
    ],
  },
  {
    id: 'lost-update-for-share',
    title: 'The same, read FOR SHARE',
    start: { x: 50 },
    txns: [
      ['read x for share', 'set x = x + 10', 'commit'],
      ['read x for share', 'set x = x + 10', 'commit'],
    ],
  },
  {
    id: 'lost-update-compare',
    title: 'The same, written only if unchanged',
    start: { x: 50 },
    txns: [
      ['read x', 'set x = x + 10 where v = x; if changed = 0: rollback', 'commit'],
      ['read x', 'set x = x + 10 where v = x; if changed = 0: rollback', 'commit'],
    ],
  },
  {
    id: 'counter',
    title: 'Both add 10 in the database, nobody reads first',
    start: { x: 50 },
    txns: [
      ['add x 10', 'commit'],
      ['add x 10', 'commit'],
    ],
  },
  {
    id: 'fifty-plus-ten',
    title: 'Read, add 10, read again',
    start: { x: 50 },
    txns: [
      ['read x', 'add x 10', 'read x', 'commit'],
      ['add x 10', 'commit'],
    ],
  },
  {
    id: 'doctors',
    title: 'Two on call, each leaves if somebody stays',
    start: { ann: 1, bob: 1 },
    txns: [
      ['find v = 1', 'if n >= 2: set ann = 0', 'commit'],
      ['find v = 1', 'if n >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-rows',
    title: 'The same, rows read by their keys',
    start: { ann: 1, bob: 1 },
    txns: [
      ['read ann, bob', 'if ann + bob >= 2: set ann = 0', 'commit'],
      ['read ann, bob', 'if ann + bob >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-for-update',
    title: 'The same, rows read FOR UPDATE',
    start: { ann: 1, bob: 1 },
    txns: [
      ['read ann, bob for update', 'if ann + bob >= 2: set ann = 0', 'commit'],
      ['read ann, bob for update', 'if ann + bob >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-for-share',
    title: 'The same, rows read FOR SHARE',
    start: { ann: 1, bob: 1 },
    txns: [
      ['read ann, bob for share', 'if ann + bob >= 2: set ann = 0', 'commit'],
      ['read ann, bob for share', 'if ann + bob >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-find-for-update',
    title: 'The same, found FOR UPDATE',
    start: { ann: 1, bob: 1 },
    txns: [
      ['find v = 1 for update', 'if n >= 2: set ann = 0', 'commit'],
      ['find v = 1 for update', 'if n >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-one-row',
    title: 'The same, a shared row is written first',
    start: { ann: 1, bob: 1, rota: 0 },
    txns: [
      ['add rota 1', 'read ann, bob', 'if ann + bob >= 2: set ann = 0', 'commit'],
      ['add rota 1', 'read ann, bob', 'if ann + bob >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-table-lock',
    title: 'The same, behind a table lock',
    start: { ann: 1, bob: 1 },
    txns: [
      ['lock table', 'find v = 1', 'if n >= 2: set ann = 0', 'commit'],
      ['lock table', 'find v = 1', 'if n >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'doctors-advisory',
    title: 'The same, behind a named lock',
    start: { ann: 1, bob: 1 },
    txns: [
      ['lock rota', 'find v = 1', 'if n >= 2: set ann = 0', 'commit'],
      ['lock rota', 'find v = 1', 'if n >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'skew-min',
    title: 'Each copies the other row',
    start: { x: 1, y: 2 },
    txns: [
      ['read y', 'set x = y', 'commit'],
      ['read x', 'set y = x', 'commit'],
    ],
  },
  {
    id: 'booking',
    title: 'Each books if nobody has',
    start: { lobby: 0 },
    txns: [
      ['find v = 7', 'if n = 0: insert a = 7', 'commit'],
      ['find v = 7', 'if n = 0: insert b = 7', 'commit'],
    ],
    rule: '(a = 7) + (b = 7) <= 1',
  },
  {
    id: 'booking-for-update',
    title: 'The same, found FOR UPDATE',
    start: { lobby: 0 },
    txns: [
      ['find v = 7 for update', 'if n = 0: insert a = 7', 'commit'],
      ['find v = 7 for update', 'if n = 0: insert b = 7', 'commit'],
    ],
    rule: '(a = 7) + (b = 7) <= 1',
  },
  {
    id: 'booking-unique',
    title: 'The same, the slot is the primary key',
    start: { lobby: 0 },
    txns: [
      ['read slot7', 'if slot7 = null: insert slot7 = 1', 'commit'],
      ['read slot7', 'if slot7 = null: insert slot7 = 2', 'commit'],
    ],
  },
  {
    id: 'booking-parent',
    title: 'The same, the room is read FOR UPDATE first',
    start: { lobby: 0 },
    txns: [
      ['read lobby for update', 'find v = 7', 'if n = 0: insert a = 7', 'commit'],
      ['read lobby for update', 'find v = 7', 'if n = 0: insert b = 7', 'commit'],
    ],
    rule: '(a = 7) + (b = 7) <= 1',
  },
  {
    id: 'moving-rows',
    title: 'Add to all; delete the twenties',
    start: { x: 10, y: 20 },
    txns: [
      ['add where v > 0 10', 'commit'],
      ['delete where v = 20', 'find v = 20', 'commit'],
    ],
  },
  {
    id: 'read-only',
    title: 'A report that no order explains',
    start: { checking: 0, savings: 0 },
    txns: [
      ['add savings 20; commit'],
      [
        'read checking, savings',
        'set checking = checking - 10 - (checking + savings < 10)',
        'commit',
      ],
      ['read checking, savings; commit'],
    ],
  },
  {
    id: 'long-fork',
    title: 'Two readers see two writers in opposite order',
    start: { x: 0, y: 0 },
    txns: [
      ['set x = 1; commit'],
      ['set y = 1; commit'],
      ['read x', 'read y; commit'],
      ['read y', 'read x; commit'],
    ],
  },
  {
    id: 'strangers',
    title: 'Two that touch different rows',
    start: { x: 1, y: 2 },
    txns: [
      ['read x', 'set x = x + 1', 'commit'],
      ['read y', 'set y = y + 1', 'commit'],
    ],
  },
  {
    id: 'insert-strangers',
    title: 'Two that look for and add different rows',
    start: { lobby: 0 },
    txns: [
      ['read a', 'if a = null: insert a = 1', 'commit'],
      ['read b', 'if b = null: insert b = 1', 'commit'],
    ],
  },
  {
    id: 'advisory-late',
    title: 'The named lock, taken after the first question',
    start: { ann: 1, bob: 1 },
    txns: [
      ['find v = 1', 'lock rota', 'if n >= 2: set ann = 0', 'commit'],
      ['find v = 1', 'lock rota', 'if n >= 2: set bob = 0', 'commit'],
    ],
    rule: 'ann + bob >= 1',
  },
  {
    id: 'deadlock',
    title: 'Two rows taken in opposite order',
    start: { x: 0, y: 0 },
    txns: [
      ['add x 1', 'add y 1', 'commit'],
      ['add y 10', 'add x 10', 'commit'],
    ],
  },
];
