import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { EVENT_WORDS } from '#paste/games/event-words.ts';
import type { Answer, Grammar } from '#paste/reading.ts';
import { cleanText } from '#paste/text.ts';
import { reading as paxos } from '#topics/paxos/games/text-game.ts';
import { reading as raft } from '#topics/raft/games/text-game.ts';

/** In a typed run of Paxos or Raft, every word is used or refused. */

const read = (grammar: Grammar, text: string): Answer => runToEnd(grammar.read(cleanText(text)));
const isRefused = ({ summary }: Answer): boolean => summary === null;

describe('two different spellings', () => {
  const stem = fc.constantFrom('v', 'F', 'x2', 'tea', '7');
  const before = fc.constantFrom(...'#*-!~[{<&=', '**', 'b=', 'is-');
  const after = fc.constantFrom(..."'′″#*+!?²₂]}>&=;:", "''", '**', '#m', '//a', '--a', '()');
  const brackets = fc.constantFrom('[]', '{}', '<>');
  const spellings = stem.chain((word) => {
    const spelling = fc.oneof(
      fc.constant(word),
      // `v=` names the field of a value that is left out.
      after.map((mark) => word + mark).filter((text) => text !== 'v='),
      before.map((mark) => mark + word),
      brackets.map(([open, close]) => open + word + close),
      fc.constantFrom(`${word}2`, 'and', '[]', '""'),
    );
    // Cleaning gives the typographic primes their ASCII forms.
    const toKey = (text: string): string => text.replace('′', "'");
    return fc.uniqueArray(spelling, { minLength: 2, maxLength: 2, selector: toKey });
  });

  /** The second proposer has to adopt the first value. */
  const writeRivals = (propose: (ballot: number) => string): string =>
    `members: A, B, C\nP1: prepare(1)\nA, B: promise(1)\nP1${propose(1)}\nA, B: accepted(1)\nP2: prepare(2)\nB, C: promise(2)\nP2${propose(2)}`;

  test('never pass as one Paxos value', async () => {
    const form = fc.constantFrom(
      (ballot: number, value: string) => `: accept(${ballot}, ${value})`,
      (ballot: number, value: string) => ` sends Accept(n=${ballot}, v=${value}) to all`,
      (ballot: number, value: string) => `: accept(${ballot}, "${value}") # phase 2`,
      (ballot: number, value: string) => ` proposes ${value} in ballot ${ballot}`,
    );
    await fc.assert(
      fc.property(spellings, form, (values, write) => {
        // After a blank, these marks start a comment, and after a word they end a clause.
        fc.pre(
          !write(1, '').includes('proposes') ||
            !values.some((value) => /^#|[:;]$|^(?:and|\[]|"")$/.test(value)),
        );
        const text = writeRivals((ballot) => write(ballot, values[ballot - 1]!));
        expect(read(paxos, text).isClear, text).not.toBe(true);
      }),
      { numRuns: 500 },
    );
  });

  test.each([
    ['tea', 'TEA'],
    ['tea', '"Tea"'],
    ["'tea'", '“tea”'],
    ["v'", '"v\'"'],
    ['v′', "V'"],
    ['F#', '"f#"'],
    ['[x]', '[x]'],
    ['**x**', '`x`'],
    ['reboot', '"reboot"'],
  ])('but %s and %s are one value', (...values) => {
    const text = writeRivals((ballot) => `: accept(${ballot}, ${values[ballot - 1]})`);
    expect(read(paxos, text).isClear).toBe(true);
  });

  test('never pass as one Raft server', async () => {
    const mark = fc.constantFrom(..."'′″#*+!?²", "''");
    await fc.assert(
      fc.property(fc.constantFrom('B', 'Ben', 'S2'), mark, (name, suffix) => {
        const text = `members: A, ${name}, C\nA times out\nvote A: ${name}${suffix}\nA leads`;
        expect(read(raft, text).isClear, text).not.toBe(true);
      }),
    );
  });
});

describe('an English word that is no keyword', () => {
  /** Words that cannot be a name where several members or a negation could be meant. */
  const NO_NAMES = `both some they others half most neither nor against unable doesn't won't
    followers voters ignoring except`.split(/\s+/);
  const WORDS = `later quickly now finally too here still maybe successfully first next are will
    must on before because through between about disk network timeouts old new stale happily
    wrongly that which when while soon down`.split(/\s+/);

  /** Valid runs. `_` marks the places where a further word can only be a name or a value. */
  const RUNS: readonly (readonly [Grammar, string])[] = [
    [
      paxos,
      `members: A, B, C
      P1: prepare(1)
      A, B: promise(1, null)
      P1: accept(1, tea)
      A, B: accepted(1)
      A crashes
      restart A
      P2 sends prepare(2) to all acceptors
      B, C promise
      P2: accept(2)
      C accepts _
      tea is chosen`,
    ],
    [
      paxos,
      `board 3 members, 2 colours
      _ ask 0
      promise 0: R0 R1
      _ propose 0 green
      drop 2a 0: R2
      vote 0: R0 and R1`,
    ],
    [
      paxos,
      `Ada -> Ben, Cy: prepare(1)
      Ada, Ben: promise(1)
      Ada proposes tea in ballot 1
      Ben and Cy vote for tea in ballot 1`,
    ],
    [
      raft,
      `members: A, B, C
      A times out
      B, C vote for A
      A leads
      A writes
      A copies to B up to 1
      A commits
      crash B`,
    ],
    [
      raft,
      `Ada stands for term 1
      Ada -> Ben: RequestVote
      Cy votes for Ada
      Ada becomes leader
      Ada writes x
      Ada replicates to Ben, Cy
      Ada commits 1`,
    ],
  ];

  const describeRun = ({ verdict, facts, lines }: Answer): unknown => [verdict, facts, lines];

  test.each(RUNS)('is refused, changes nothing, or shows as a name (%#)', async (grammar, run) => {
    const parts = run.split('\n').flatMap((line) => [...line.trim().split(' '), '\n']);
    const join = (all: readonly string[]): string => all.filter((part) => part !== '_').join(' ');
    const original = read(grammar, join(parts));
    expect(original.isClear).toBe(true);
    const word = fc.constantFrom(...WORDS, ...NO_NAMES);
    await fc.assert(
      fc.property(word, fc.nat(parts.length), (word, at) => {
        const text = join(parts.toSpliced(at, 0, word));
        const answer = read(grammar, text);
        if (isRefused(answer)) return;
        const isPlace = parts[at] === '_' || parts[at - 1] === '_';
        const shown = [answer.summary, ...answer.lines.map(({ meaning }) => meaning)].join();
        if (isPlace && !NO_NAMES.includes(word) && shown.includes(word)) return;
        expect(describeRun(answer), text).toEqual(describeRun(original));
      }),
      { numRuns: 400 },
    );
  });
});

const PHASE_1 = 'members: A, B, C\nP1: prepare(1)\nA, B: promise(1)\nP1: accept(1, x)';
const ELECTION = 'members: A, B, C\nA times out\nB votes for A\nA leads';
const STARTS = [
  [paxos, PHASE_1],
  [raft, ELECTION],
] as const;

test.each<[Grammar, string]>([
  [paxos, 'P sends Prepare(1)\nAcceptors respond Promise(1, null)'],
  [paxos, 'P sends Prepare(1)\nPriests promise'],
  [paxos, 'P sends Prepare(1)\nAll 5 reply Promise(1, null)'],
  [paxos, 'P1: prepare(1)\nS1-S3 promise'],
  [paxos, 'P1: prepare(1)\npromise 1: S1 to S3'],
  [paxos, 'A: prepare(1)\nA, B all promise'],
  [paxos, 'A: prepare(1)\nall: prepare(2)'],
  [paxos, `${PHASE_1}\ncrash A to C`],
  [paxos, `${PHASE_1}\nA accepts nothing`],
  [paxos, `${PHASE_1}\nA accepts and dies`],
  [paxos, `${PHASE_1}\nA is rejected`],
  [paxos, `${PHASE_1}\nP2: prepare(2)\nC: promise(2, x, null)`],
  [paxos, `${PHASE_1}\nP2 sends prepare(2) to all 5 acceptors`],
  [raft, 'Ada times out\nFollowers vote for Ada'],
  [raft, 'S1 times out\nS2-S3 vote for S1'],
  [raft, '1 times out\nall 5 vote for 1'],
  [raft, 'A times out\nServers A, B, C restart'],
  [raft, `${ELECTION}\ncrash A to C`],
  [raft, `${ELECTION}\nvote C for A`],
  [raft, `${ELECTION}\nA writes to B`],
  [raft, `${ELECTION}\nA writes nothing`],
])('a last line with two readings gets no verdict (%#)', (grammar, text) => {
  const answer = read(grammar, text);
  expect(answer.summary).toBeNull();
  expect(answer.lines.at(-1)!.isError).toBe(true);
});

test.each<[Grammar, string]>([
  [paxos, 'members: Both, Each, A-C\nP: prepare(1)\nBoth, A-C: promise(1)'],
  [paxos, 'P: prepare(1)\nOne, Two: promise(1)'],
  [paxos, 'P: prepare(1)\nrack1-1, rack1-2: promise(1)'],
  [paxos, 'P: prepare(1)\nAda: promise(1)'],
  [paxos, 'James: prepare(1)\nJames: promise(1)'],
  [paxos, 'P: prepare(1) to all three acceptors#first (of two)\nA, B: promise(1, -1, null)'],
  [paxos, 'P: prepare(n=1, v="tea")\nA, B promise\nP: accept(1)\nA, B: accepted(1) tea'],
  [paxos, 'ask 0\npromise 0: A B\npropose 0 F#\nvote 0: A B# both\nF# is chosen'],
  [raft, 'members: A B arbiter\nA times out\nA, B, arbiter all vote for A'],
  [raft, `${ELECTION}\nA writes x'\nA writes to disk\nA writes reboot\ncopy A to B and to C`],
])('a text with one reading is checked (%#)', (grammar, text) => {
  expect(read(grammar, text).isClear).toBe(true);
});

test('“all 5 acceptors” sets the size, so two promises are no quorum', () => {
  const text = 'P1 sends prepare(1) to all 5 acceptors\nA1, A2 promise\nP1: accept(1, x)';
  expect(read(paxos, text).facts).toMatchObject({ refused: { line: 3 }, members: { length: 5 } });
});

describe('the advice on a malformed line', () => {
  /** Lists the lines that the answer offers to copy. */
  const listExamples = (grammar: Grammar, text: string): readonly string[] => {
    const answer = read(grammar, text);
    expect(answer.summary).toBeNull();
    return answer.advice.flatMap((advice) => advice.split('\n').slice(1));
  };

  test.each([
    'B does not accept',
    'B doesn’t accept',
    'all except C promise',
    'B ignores accept(1, x)',
    'B fails to accept',
    'B refuses to accept',
    'A, B and maybe C promise',
    'B dies after accepting',
    'C: promise(1, 0, x, gladly)',
    'B rejects the late accept',
    'B times out',
    'the accept to B is lost',
    'P1 receives accepted(1) from B',
    'x is clearly not chosen',
    'P1 proposes milk instantly',
  ])('has no Paxos step to copy for %j', (line) => {
    expect(listExamples(paxos, `${PHASE_1}\n${line}`)).toEqual([]);
  });

  test.each(['C does not vote for A', 'C votes against A', 'A steps down', 'A copies from B'])(
    'has no Raft step to copy for %j',
    (line) => expect(listExamples(raft, `${ELECTION}\n${line}`)).toEqual([]),
  );

  test.each([
    ['C gladly accepts(2, y)', 'C: accepted(2, y)'],
    ['C promises 7 gladly now please', 'C: promise(7)'],
    ['y is surely chosen', 'y is chosen'],
    ['y is surely chosen in ballot 2', 'y is chosen in ballot 2'],
    ['A: decide(x)', 'x is chosen'],
    ['crash C now', 'crash C'],
  ])('keeps the actor, ballot and value of %j', (line, example) => {
    expect(listExamples(paxos, `${PHASE_1}\n${line}`)).toEqual([example]);
  });

  test.each([
    ['Ada times out\nFollowers vote for Ada', 3],
    ['S1 times out\nS2-S5 vote for S1', 5],
    ['A times out\nB-E vote for A', 5],
    ['board 5 members\nAda times out\nFollowers vote for Ada', 5],
  ])('keeps the size of the cluster in %j', (text, size) => {
    expect(listExamples(raft, text)[0]!.split(',')).toHaveLength(size);
  });

  test.each(['board 12 members', 'board without elections', 'Servers A and B crash'])(
    'offers no other setting in the place of %j',
    (line) => expect(listExamples(raft, `${line}\nA times out`)).toEqual([]),
  );

  test.each([
    ['B does not vote', true],
    ['A and B fail to vote', true],
    ['B never restarts', true],
    ['B stops', false],
    ['B is lost', false],
    ['B has failed for good', false],
    ['B does not respond any more', false],
    ['B crashes and does not vote', false],
    ['B does not vote because it is down', false],
    ['B does not reject', false],
    ['all except C vote', false],
  ])('is to leave out %j: %s', (line, isOmitted) => {
    for (const [grammar, start] of STARTS) {
      const { summary, advice } = read(grammar, `${start}\n${line}`);
      expect([summary, /leave .* out/i.test(advice.join())]).toEqual([null, isOmitted]);
    }
  });

  test('does not take a leader’s end for its election', () => {
    for (const line of ['the leader A is partitioned', 'leader A dies'])
      expect(read(raft, `${ELECTION}\n${line}`).advice[0]).toContain('“A crashes”');
  });

  test('quotes a form that adds no server to a copy of a named entry', () => {
    const start = 'board 5 members\nA times out\nB, C vote for A\nA leads\nA writes x';
    const [, form] = /form “(.*?)”/.exec(read(raft, `${start}\nA copies x to B`).advice[0]!)!;
    expect(read(raft, `${start}\n${form}\nA commits`).facts).toMatchObject({
      refused: { line: 7 },
    });
  });
});

describe.each(STARTS)('both protocols read the same words (%#)', (grammar, start) => {
  function expectSame(words: string, phrases: readonly string[], write: (word: string) => string) {
    const expected = read(grammar, write(words.split(' ')[0]!));
    expect(isRefused(expected)).toBe(false);
    for (const word of [...words.split(' '), ...phrases])
      expect(read(grammar, write(word)), word).toEqual(expected);
  }

  test('for a crash', () => {
    const phrases = ['has failed', 'has crashed', 'failed', 'dies', 'goes down', 'is down'];
    expectSame(EVENT_WORDS.crash, phrases, (word) => `${start}\nB ${word}`);
  });

  test('for a restart', () => {
    const phrases = ['has recovered', 'has restarted', 'comes back', 'comes back up'];
    expectSame(EVENT_WORDS.restart, phrases, (word) => `${start}\ncrash B\nB ${word}`);
    expectSame(EVENT_WORDS.restart, [], (word) => `${start}\n${word} B`);
  });

  test('for a rejection', () => {
    const target = grammar === raft ? 'A' : '1';
    expectSame(EVENT_WORDS.reject, [], (word) => `${start}\nC ${word} ${target}`);
  });
});

test.each(['request failed', 'standby is down', 'leader-2 has recovered'])(
  'the message %j is not taken for a Raft run',
  (text) => expect(raft.recognises(cleanText(text).lines[0]!)).toBe(false),
);
