// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are JavaScript source.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaleRuns, THOROUGH } from '#core/testing/thorough.ts';
import { Program } from '../program.ts';
import { createCustomProtocol } from '../protocol.ts';
import { ProofObstacle } from './linear.ts';
import { MIN_LAPS, proveLap } from './prove-lap.ts';
import { listSymbolicOutcomes, parseSource } from './symbolic-step.ts';
import { interpolateTexts, listNumbers, shiftText } from './text.ts';

const LAP = [0, 1, 2].map((p) => ({ p, message: null }));

/**
 * Compiles variants of a protocol as one source, with variant i in line i + 1. In a lap each process
 * raises its ballot `b` by one, from 20, and runs the variant's line.
 */
async function compileVariants(lines: readonly string[]) {
  const variants = lines.map((line) => `(me, d, b, stop) => { ${line} },`).join('\n');
  const program = await Program.compile(`const variants = [${variants}]
    function step(me) { variants[me.data.i](me, me.data, ++me.data.b, () => me.decide(0)) }`);
  const createData = (line: string, b = 20) => ({ b, i: lines.indexOf(line), map: {} });
  return {
    createData,
    step: (data: unknown) => program.step(0, 3, { input: 0, output: null, data }, null),
    prove: (line: string, lap = LAP) =>
      proveLap(
        { ...createCustomProtocol(program), init: () => createData(line) },
        { inputs: [0, 0, 1], stem: [], laps: Array(MIN_LAPS + 1).fill(lap) },
      ),
  };
}

/** Lines that decide in a late ballot: 10,000 unless it is given. */
const LATE_DECISIONS: readonly [line: string, ballot?: number][] = [
  ['if (b === 10000) stop()'],
  ['if (b > 9999) stop()'],
  ['if (b % 1000 === 999) stop()', 999],
  ['if (String(b).length > 5) stop()', 100_000],
  ['const { length } = String(b); if (length > 4) stop()'],
  ['if ([...`${b}`][4]) stop()'],
  ['if (String(b)[4]) stop()'],
  ["if (String(b) < '2') stop()"],
  ["if (b + ' ' > b + 1 + ' ') stop()", 99],
  ['if ([b + 1, b].sort()[0] > b) stop()', 99],
  ['if ([b] > [b + 1]) stop()', 99],
  ["if ('ballot ' + b === 'ballot 10000') stop()"],
  ["if (`${b}`.startsWith('100')) stop()"],
  ["if (`${b}`.includes('00')) stop()"],
  ["if (`${b}`.split('00')[1] !== undefined) stop()"],
  ["if (+('1' + b) - b > 1000) stop()"],
  ["if (parseFloat('1.' + b) < 1.2) stop()"],
  ['if (parseInt(b, 16) > 9999) stop()'],
  ['if (/00/.test(b)) stop()'],
  ['if ({ 10000: true }[b]) stop()'],
  ['if (b in { 10000: true }) stop()'],
  ['if (Array(500).fill(1)[b] === undefined) stop()'],
  ['if (Math.min(b, 9999) !== b) stop()'],
  ['if (Math.floor(b / 10000)) stop()'],
  ['if (b * b > 1e6) stop()'],
  ['if (b * 1e12 + 1 === b * 1e12) stop()'],
  ['if (b & 4096) stop()', 4096],
  ['if (!(10000 - b)) stop()'],
  ['if (b == "10000") stop()'],
  ['if (![b - 10000].some((x) => x)) stop()'],
  ['if ([b - 10000].filter(Boolean).length === 0) stop()'],
  ['if ([9999, b].sort((x, y) => x - y)[0] !== b) stop()'],
  ['if ([10000].includes(b)) stop()'],
  ['if (new Set([10000, b]).size === 1) stop()'],
  ['if (Array(500).slice(b).length === 0) stop()'],
  ['const { x = stop() } = b > 9999 ? {} : { x: 1 }'],
  ['const { [b]: x = 0 } = { 10000: 1 }; if (x) stop()'],
  ['if ({ get x() { return b > 9999 } }.x) stop()'],
  ['if (+{ valueOf: () => b } > 9999) stop()'],
  ['for (const i in String(b)) if (i > 3) stop()'],
  ['({ 10000: stop })[b]?.()'],
  ['let x = b; x -= 10000; x ||= stop()'],
  ['let x = b; x %= 10000; if (!x) stop()'],
  ['switch (b) { case 10000: stop() }'],
  ['for (let i = 9999; i < b; i++) stop()'],
  ['try { Array(9999 - b) } catch { stop() }'],
  ['if (eval("b > 9999")) stop()'],
  ['if (JSON.stringify({ b }).length > 10) stop()'],
  ['if (JSON.parse(`1e${b}`) === Infinity) stop()'],
  ['var x = 0; { var x = b } if (x > 9999) stop()'],
  ['const Number = (x) => x > 9999; if (Number(b)) stop()'],
  ['class Limit { static of = b > 9999 } if (Limit.of) stop()'],
];
/** Lines that decide late because of what earlier laps have left. */
const REMEMBERED_DECISIONS = [
  'd.map[b] = 1; if (d.map[b - 10]) stop()',
  'd.map[b] = 1; if (Object.keys(d.map).length > 50) stop()',
  'd.map[b] = 1; for (const key in { ...d.map }) if (b - key > 50) stop()',
  'd.list = [...(d.list ?? []), b]; if (d.list[50]) stop()',
  'if (d.late) stop(); d.late = `${b}` > `${b + 1}`',
];
const HARMLESS_LINES = [
  'if (b < 10 || !b || b * 2 === 10001 || (3 * b + 1) % 3 !== 1) stop()',
  'if (Math.floor((3 * b + 1) / 3) !== Math.max(b, 5, b - 1)) stop()',
  'if (parseFloat(`${b}.1`) > parseFloat(`${b}.2`) || +(b + "" + 1) !== 10 * b + 1) stop()',
  'd.map[b] = []; d.map[b - 1]?.push(b); if (d.map[b + 1]) stop()',
  'd.map = { ...d.map, [`${b}.${me.p}`]: 1 }',
  'd.sorted = [`${b} a`, `${b + 1} a`].sort(); if (d.sorted.length > 2) stop()',
];
const UNDELIVERED = "if (b === 21) me.send(0, 'x')";

const { createData, step, prove } = await compileVariants([
  ...LATE_DECISIONS.map(([line]) => line),
  ...REMEMBERED_DECISIONS,
  ...HARMLESS_LINES,
  UNDELIVERED,
]);

describe('a lap', () => {
  test.each(LATE_DECISIONS)('with %s is not proved', (line, ballot = 10_000) => {
    const data = createData(line, ballot - 1);
    expect(step(data).output).toBe(0);
    expect(prove(line)).toMatchObject({ obstacle: { line: data.i + 1 } });
  });

  test.each(REMEMBERED_DECISIONS)('with %s is not proved', (line) => {
    expect(prove(line)).toHaveProperty('obstacle');
  });

  test.each(HARMLESS_LINES)('with %s is proved', (line) => {
    expect(prove(line)).toEqual({ numbers: 'rising' });
  });

  test('in which a comparison changes is named', () => {
    expect(prove('if (b === 10000) stop()')).toEqual({ obstacle: { line: 1, lap: 10_000 - 20 } });
  });

  test('that leaves out a process or a message is not proved', () => {
    expect(prove(HARMLESS_LINES[0]!, LAP.slice(1))).toEqual({ obstacle: null });
    expect(prove(UNDELIVERED)).toEqual({ obstacle: null });
  });
});

/** Expressions over the ballot `b` and the message `m`, with `#` for each operand. */
const OPERANDS = ['b', 'b', 'm', '(b + 1)', '(3 * b)', '0', '1', '3', '40', 'null', "' '", "'7'"];
const FORMS = [
  ...'+ + - * / % < <= > >= == === !== && || ?? |'.split(' ').map((sign) => `(# ${sign} #)`),
  ...'! - + typeof'.split(' ').map((sign) => `(${sign} #)`),
  ...'Number String parseInt parseFloat Math.floor Math.abs JSON.stringify isNaN'
    .split(' ')
    .map((name) => `${name}(#)`),
  ...'startsWith includes split slice indexOf'.split(' ').map((name) => `String(#).${name}(#)`),
  ...[
    'sort()',
    'sort((x, y) => x - y)',
    'includes(b)',
    'filter(Boolean)',
    'join(".")',
    'at(-1)',
  ].map((call) => `[#, #].${call}`),
  'Math.min(#, #)',
  '(# ? # : #)',
  '`${#}.${#}`',
  'm.split(" ")[#]',
  '({ [#]: 1, 40: 2 })[#]',
  'JSON.parse(JSON.stringify({ x: # })).x',
  'new Set([#, #]).size',
  '((x = #, ...[y]) => { switch (x) { case #: y = 1; default: return y; case 0: } })(#, #)',
  '(() => { const fs = []; for (let i = 0; i < 2; i++) fs.push(() => i + #); return fs[0]() })()',
  '(() => { let x = #; x += #; [x, { y: x = 5 }] = [x++, { y: # }]; return x })()',
];
const createExpression = (depth: number): fc.Arbitrary<string> =>
  depth === 0
    ? fc.constantFrom(...OPERANDS)
    : fc
        .tuple(
          fc.constantFrom('#', ...FORMS),
          fc.array(createExpression(depth - 1), { minLength: 4, maxLength: 4 }),
        )
        .map(([form, operands]) => form.split('#').reduce((a, b, i) => a + operands[i - 1] + b));

const instantiate = (text: string, lap: number): string =>
  shiftText(text, lap).replace(/[\ue000-\ue0ff]+/g, (marker) =>
    String((listNumbers(marker)[0] as { base: number }).base),
  );

test('symbolic outcomes predict the sandbox in every lap', { timeout: 120_000 }, async () => {
  const expressions = await fc.sample(createExpression(2), {
    seed: 42,
    numRuns: THOROUGH ? 6_000 : 100,
  });
  const data = interpolateTexts('{"b":7}', '{"b":8}');
  const message = interpolateTexts('14 ask 7.1', '16 ask 8.1');
  let predictions = 0;
  for (let start = 0; start < expressions.length; start += 25) {
    const batch = expressions.slice(start, start + 25);
    const source = `const all = [${batch.map((each) => `(b, m) => ${each}`).join(',\n')}]
      function step(me, m) { me.data = { x: [all[me.data.i](me.data.b, m) ?? 'none'] } }`;
    const [program, tree] = [await Program.compile(source), parseSource(source)];
    for (const [i, expression] of batch.entries()) {
      const step = { p: 0, input: 0, data: data.replace('{', `{"i":${i},`), message } as const;
      let outcomes: readonly string[];
      try {
        outcomes = listSymbolicOutcomes(tree, step).map((outcome) => outcome.data);
      } catch (error) {
        expect(error).toBeInstanceOf(ProofObstacle);
        continue;
      }
      predictions += 1;
      for (const lap of [0, 1, 2, 3, 33, 34, 92, 93, 992, 99_993]) {
        const local = { input: 0, output: null, data: { i, b: 7 + lap } } as const;
        const actual = program.step(0, 3, local, instantiate(message, lap)).data;
        const predicted = outcomes.map((outcome) => instantiate(outcome, lap));
        expect(predicted, `${expression} in lap ${lap}`).toContain(JSON.stringify(actual));
      }
    }
  }
  expect(predictions).toBeGreaterThan(expressions.length / 2);
});

test('a proved lap stays undecided, with the predicted ballots', { timeout: 120_000 }, async () => {
  let proofs = 0;
  for (let seed = 0; seed < scaleRuns(10); seed += 1) {
    const lines = (await fc.sample(createExpression(2), { seed, numRuns: 20 })).map(
      (each) => `const m = b + ' ask', x = !(${each}); d.x ??= x; if (d.x !== x) stop()`,
    );
    const variants = await compileVariants(lines);
    for (const line of lines.filter((each) => 'numbers' in variants.prove(each))) {
      proofs += 1;
      let data: unknown = variants.createData(line);
      for (let lap = 1; lap <= 100; lap += 1) {
        const next = variants.step(data);
        expect([next.output, (next.data as { b: number }).b], line).toEqual([null, 20 + lap]);
        data = next.data;
      }
    }
  }
  expect(proofs).toBeGreaterThan(5 * scaleRuns(10));
});
