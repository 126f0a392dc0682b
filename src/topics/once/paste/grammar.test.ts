import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { readAnyText } from '#catalog/grammars.ts';
import { runToEnd } from '#core/slices.ts';
import { readText } from '#paste/read-text.ts';
import type { Answer } from '#paste/reading.ts';
import { expectHeading } from '#paste/testing/heading.ts';
import { cleanText } from '#paste/text.ts';
import { listBadCuts } from '../engine/cuts.ts';
import { findMend } from '../engine/mend-search.ts';
import { type Program, toProgram } from '../engine/program.ts';
import { yourHandler } from '../scenarios/yours.ts';
import { EXAMPLES } from './examples.ts';
import { reading } from './grammar.ts';

const read = (text: string): Answer => runToEnd(reading.read(cleanText(text)));

/** Each handler follows a line `=== name | program`, or `=== name | line n` for a question. */
const HANDLERS = readFileSync(new URL('./testing/handlers.txt', import.meta.url), 'utf8')
  .split(/^=== /m)
  .slice(1)
  .map((entry) => {
    const [, name, expected, text] = /^(.*) \| (.*)\n([\s\S]*)$/.exec(entry)!;
    return { name: name!, expected: expected!, text: text! };
  });
const getText = (name: string): string => HANDLERS.find((each) => each.name === name)!.text;

describe('handlers', () => {
  it.each(HANDLERS.filter(({ expected }) => !expected.startsWith('line')))(
    'reads $name',
    ({ text, expected }) => {
      const answer = read(text);
      expect(answer.missing).toEqual([]);
      expect(answer.facts.program).toEqual(toProgram(expected));
      expectHeading(answer);
      expect(v.is(yourHandler.configSchema!, answer.visualization!.config)).toBe(true);
      if (answer.facts.badCuts !== 0)
        expect(listBadCuts(answer.facts.mended as Program, 'repeats')).toEqual([]);
      expect(read(text.replaceAll('\n', '\r\n').replaceAll('  ', '\t')).facts).toEqual(
        answer.facts,
      );
    },
  );

  it.each(HANDLERS.filter(({ expected }) => expected.startsWith('line')))(
    'asks about $name',
    ({ text, expected }) => {
      const { facts, lines, missing, visualization } = read(text);
      expect(`line ${lines.find(({ status }) => status === 'unknown')?.line}`).toBe(expected);
      expect([missing.length > 0, facts, visualization]).toEqual([true, {}, null]);
    },
  );
});

describe('answers', () => {
  // Sums of the recorded runs with x, z and h. A fresh key has the cuts of no key.
  it('counts the bad cuts of the examples', () => {
    expect(EXAMPLES.map(({ text }) => read(text).facts.badCuts)).toEqual([7, 8, 8, 4, 1]);
  });

  it('names the lines of the cut, and the key in the language of the code', () => {
    const { summary, advice } = read(EXAMPLES[2]!.text);
    expect(summary).toBe(
      'If the process dies between lines 5 and 6, the card is charged twice. We tried 15 cuts, ways to die or stall between two steps, and 8 go wrong.',
    );
    expect(advice[0]).toContain('idempotency_key=event.id');
  });

  it('states a second charge that precedes every unknown line, and no other', () => {
    const [charge, unknown] = ['await stripe.charges.create(params);', 'await claim(event);'];
    const { verdict, missing, facts } = read(`${charge}\n${unknown}`);
    expect([verdict, missing.length, facts]).toEqual(['It can charge twice.', 1, {}]);
    expect(read(`${unknown}\n${charge}`).verdict).toBe('The charge has no key.');
  });

  it.each([
    'two charges',
    'a second charge after an error',
    "a key that is the customer's",
    'an intent that the browser confirms',
  ])('says nothing of the charge in %s', (name) => {
    expect(read(getText(name)).summary).toBeNull();
  });

  it('names no mend if the provider takes no key', () => {
    const { advice, facts } = read(`${getText('arrows')}the provider takes no key`);
    expect(facts.mended).toBeNull();
    expect(advice.join()).toMatch(/2,013.*3 of 18 cuts charge twice.*1 of 18 never/);
  });

  it('guards an increment with a key, and not with a unique index', () => {
    expect(read(getText('an increment')).facts.mended).toEqual(
      toProgram('begin key order commit answer'),
    );
  });

  it('keeps the key in front of the charge', () => {
    expect(read(getText('a lock in Redis')).facts.mended).toEqual(
      toProgram('begin key charge! commit answer'),
    );
  });

  it('refuses a text above the limits', async () => {
    await expect(readText('x'.repeat(1e6), reading)).rejects.toThrow(/1 MB, and 0.1 MB/);
    expect(() => read('work();\n'.repeat(401))).toThrow(/400 lines/);
    expect(() => read('if (a) {\n'.repeat(99))).toThrow(/30 levels/);
  });
});

describe('findMend', () => {
  it.each([
    ['order charge answer', [], 2],
    ['order charge answer', ['order'], 3],
    ['begin key order commit charge! answer', [], 1],
  ] as const)('mends %s with %j locked in %i edits', (program, locked, count) => {
    expect(runToEnd(findMend(toProgram(program), locked))!.edits).toHaveLength(count);
  });
});

describe('recognition', () => {
  it.each([
    ...EXAMPLES.slice(0, 4).map(({ text }) => text),
    ...['node-postgres with SQL', 'Go', 'arrows', 'numbered comments'].map(getText),
    'my customers were charged twice by a webhook',
  ])('leads to the figure from text %#', async (text) => {
    const { analysis } = await readAnyText(text);
    expect([analysis?.kind, analysis?.answer.visualization?.scenario]).toEqual([
      'once',
      'your-handler',
    ]);
  });

  it('leaves plain SQL to the isolation levels', async () => {
    const sql = 'BEGIN;\n-- charge the card\nINSERT INTO orders (id) VALUES (1);\nCOMMIT;';
    expect((await readAnyText(sql)).analysis?.kind).toBe('isolation');
  });
});
