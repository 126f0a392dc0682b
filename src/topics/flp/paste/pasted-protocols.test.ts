import { expect, test } from 'vitest';
import { readAnyText } from '#catalog/grammars.ts';
import { CustomProtocolService } from '../workers/custom-service.ts';
import { PASTED_PROTOCOLS } from './testing/pastes.ts';

/** A lower limit saves time on endless protocols; `THOROUGH` uses the page's. */
const ENDLESS_LIMIT = process.env.THOROUGH ? undefined : 6_000;

test.each(PASTED_PROTOCOLS)(
  '$id matches the independent search',
  { timeout: 120_000 },
  async ({ text, truth }) => {
    const { analysis } = await readAnyText(text);
    const config = analysis!.answer.visualization!.config as { text: string };
    expect(config.text.trim()).toBe(text.trim());
    const limit = truth.fate === 'loop' ? ENDLESS_LIMIT : undefined;
    const answer = await new CustomProtocolService().check(text, () => {}, limit);
    if ('fault' in answer) {
      expect(truth).toMatchObject({ fate: 'error', line: answer.line });
      return;
    }
    const { verdict } = answer.moves.find((move) => move.type === 'found')!;
    expect(verdict.fate.kind).toBe(truth.fate);
    expect(verdict.fate).not.toHaveProperty('laps');
    if (verdict.fate.kind === 'waits') expect(truth.who).toContain(verdict.fate.p);
    if (verdict.fate.kind === 'conflict') expect(verdict.steps).toBe(truth.steps);
    if (!verdict.limit) expect(verdict.configurations).toBe(truth.configurations);
  },
);

test('an excerpt without a step function gets no figure', async () => {
  const { analysis } = await readAnyText('me.decide(me.input)');
  expect(analysis?.answer).toMatchObject({ summary: null, visualization: null });
});
