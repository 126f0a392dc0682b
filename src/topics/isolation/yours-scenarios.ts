import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { nextOf, type Own, trialEngine, trialShape, wholeOf } from './engine/trial/engine.ts';

/** Accidents that people know by name, as somebody would paste them. */
interface Known extends Omit<Own, 'texts'> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly says: string;
  readonly texts: readonly [string, string];
  readonly level?: string;
}

/** The same in both consoles, but for what stands in the place of `$`. */
const twice = (text: string, one: string, other: string): [string, string] => [
  text.trim().replaceAll('$', one),
  text.trim().replaceAll('$', other),
];

const booking = `
begin;
select id from bookings
 where slot = 7;
-- if there is none:
insert into bookings (id, slot)
 values ('$', 7);
commit;`;

const KNOWN: readonly Known[] = [
  {
    id: 'yours',
    title: 'Double booking',
    summary:
      'Paste two transactions, see in how many orders they go wrong, and what would mend them.',
    says: 'Two people book the same slot, if nobody has it yet. In how many of 20 orders do both get it?',
    texts: twice(booking, 'a', 'b'),
    start: {},
    txns: ['a', 'b'].map((key) => ['find v = 7', `if n = 0: insert ${key} = 7`, 'commit']),
  },
  {
    id: 'booking-with-lock',
    title: 'Double booking, behind a lock',
    summary:
      'Both lock the room first. That works at read committed, and not at the higher repeatable read.',
    says: 'Both lock the room before they look. Can both still get the slot, at repeatable read?',
    texts: twice(
      booking.replace('begin;', "begin;\nselect id from rooms\n where id = 'lobby' for update;"),
      'a',
      'b',
    ),
    start: { lobby: 0 },
    txns: ['a', 'b'].map((key) => [
      'read lobby for update',
      'find v = 7',
      `if n = 0: insert ${key} = 7`,
      'commit',
    ]),
    level: 'repeatable-read',
  },
  {
    id: 'spent-twice',
    title: 'Money spent twice',
    summary: 'Both see that there is enough, and both take it.',
    says: 'There are 100 in the wallet, and each of two payments takes 100. How often do both go through?',
    texts: twice(
      `
begin;
select balance from wallets
 where id = 1;
-- if there is enough:
update wallets
 set balance = balance - 100
 where id = 1;
commit;`,
      '',
      '',
    ),
    start: { wallet1: 100 },
    txns: [0, 1].map(() => ['read wallet1', 'if wallet1 >= 100: add wallet1 -100', 'commit']),
  },
  {
    id: 'lost-addition',
    title: 'Lost update',
    summary: 'Both read a number, add 10 in the program, and write it back.',
    says: 'Both read a number, add 10, and write it back. How often is one of the additions lost?',
    texts: twice(
      `
begin;
select n from counters
 where id = 'x';
update counters
 set n = :n + 10
 where id = 'x';
commit;`,
      '',
      '',
    ),
    start: { x: 50 },
    txns: [0, 1].map(() => ['read x', 'set x = x + 10', 'commit']),
  },
  {
    id: 'on-call',
    title: 'Two doctors on call (write skew)',
    summary: 'Each leaves if two are there, and then nobody is.',
    says: 'Two doctors are on call. Each leaves if both are there. How often does nobody stay?',
    texts: twice(
      `
begin;
select count(*) from doctors
 where on_call;
-- if there are two:
update doctors set on_call = false
 where name = '$';
commit;`,
      'ann',
      'bob',
    ),
    start: { ann: 1, bob: 1 },
    txns: ['ann', 'bob'].map((key) => ['find v = 1', `if n >= 2: set ${key} = 0`, 'commit']),
    rule: 'ann + bob >= 1',
  },
  {
    id: 'half-a-transfer',
    title: 'Half a transfer is seen (read skew)',
    summary: 'A report adds up two accounts while somebody moves money between them.',
    says: 'One console adds up two accounts while the other moves 10 from x to y. How often is the sum wrong?',
    texts: [
      `begin;
select balance from accounts
 where name = 'x';
select balance from accounts
 where name = 'y';
commit;`,
      `begin;
update accounts set balance = 40
 where name = 'x';
update accounts set balance = 60
 where name = 'y';
commit;`,
    ],
    start: { x: 50, y: 50 },
    txns: [
      ['read x', 'read y', 'commit'],
      ['set x = 40', 'set y = 60', 'commit'],
    ],
  },
];

/** A reader's own two transactions begin as one of the accidents that everybody knows. */
export const yoursScenarios: readonly AnyScenario[] = KNOWN.map(
  ({ id, title, summary, says, level = 'read-committed', ...own }) =>
    defineScenario(trialEngine, {
      config: { id, own, system: 'postgresql-15', level, again: false },
      configSchema: trialShape,
      describeConfig: (trial) =>
        KNOWN.some((known) => known.texts.join() === trial.own?.texts.join())
          ? null
          : {
              title: 'Two transactions',
              summary: 'In how many orders of their lines they go wrong, and what would mend them.',
            },
      course: nextOf,
      maxFrames: 250,
      id,
      title,
      summary,
      labels: {
        start: ({ index }) => index === 0,
        tried: ({ state }) => state.tried === wholeOf(state.trial).tiles.length,
      },
      opening: { from: 0, prompt: says, buttonLabel: 'Try every order' },
      figures: ['Yours'],
      isVariant: id !== 'yours',
      poster: 'tried',
    }),
);
