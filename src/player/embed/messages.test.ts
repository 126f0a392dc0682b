import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseCommand } from './messages.ts';

const SEED = 20_261_121;

describe('commands of a host page', () => {
  test.each([
    [{ lockstep: 1, type: 'goto', f: 3 }],
    [{ lockstep: 1, type: 'report' }],
    [{ lockstep: 1, type: 'goto', f: 'dies' }],
    [{ lockstep: 1, type: 'step', by: -2 }],
    [{ lockstep: 1, type: 'play' }],
    [{ lockstep: 1, type: 'pause' }],
    [{ lockstep: 1, type: 'set', theme: 'dark', motion: 'off' }],
    ['slide:start'],
    ['slide:stop'],
  ])('%j', (message) => {
    expect(parseCommand(message)).toEqual(message);
  });
  test('unknown fields are dropped', () => {
    expect(parseCommand({ lockstep: 1, type: 'play', loudly: true })).toEqual({
      lockstep: 1,
      type: 'play',
    });
  });
  test.each([
    [{ type: 'play' }],
    [{ lockstep: 2, type: 'play' }],
    [{ lockstep: 1, type: 'stop' }],
    [{ lockstep: 1, type: 'goto' }],
    [{ lockstep: 1, type: 'goto', f: -1 }],
    [{ lockstep: 1, type: 'goto', f: 1.5 }],
    [{ lockstep: 1, type: 'goto', f: '' }],
    [{ lockstep: 1, type: 'goto', f: 'x'.repeat(101) }],
    [{ lockstep: 1, type: 'step', by: Number.POSITIVE_INFINITY }],
    [{ lockstep: 1, type: 'step', by: '1' }],
    [{ lockstep: 1, type: 'set', theme: 'pink' }],
    [{ method: 'next' }],
    ['{"lockstep":1,"type":"play"}'],
    ['slide:next'],
    [null],
    [[]],
  ])('%j is ignored', (message) => {
    expect(parseCommand(message)).toBeNull();
  });
  test('arbitrary data is a known command or ignored', async () => {
    const nearMisses = fc.record(
      {
        lockstep: fc.constantFrom(1, 1, 1, 2, '1', null),
        type: fc.constantFrom('goto', 'step', 'set', 'report', 'play ', 'ready', '__proto__'),
        f: fc.anything(),
        by: fc.anything(),
        theme: fc.anything(),
      },
      { requiredKeys: [] },
    );
    const huge = fc.integer({ min: 1, max: 200_000 }).map((n) => 'slide:start'.repeat(n / 11 + 1));
    const messages = fc.oneof(
      nearMisses,
      fc.anything({ withBigInt: true, withMap: true }),
      fc.string(),
      huge,
    );
    await fc.assert(
      fc.property(messages, (message) => {
        const command = parseCommand(message);
        if (command === null || typeof command === 'string') return;
        expect(['goto', 'step', 'set', 'play', 'pause', 'report']).toContain(command.type);
      }),
      { numRuns: 10_000, seed: SEED },
    );
  });
  test('an object with a throwing getter is ignored', () => {
    const throwing = Object.defineProperty({ lockstep: 1 }, 'type', {
      get: () => {
        throw new Error('boo');
      },
    });
    expect(parseCommand(throwing)).toBeNull();
  });
});
