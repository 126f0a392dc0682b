import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { simulateConnection } from '../connect.ts';
import { DEVICE_KIND_IDS } from '../kinds.ts';
import { getFullMatrix } from '../testing/full-matrix.ts';
import { formatPath } from './captions.ts';
import { matrixEngine } from './engine.ts';
import { cellKey } from './types.ts';
import { createCellConfig, MATRIX_VARIANT_IDS, type MatrixVariantId } from './variants.ts';

const begin = (variant: MatrixVariantId = 'plain') =>
  matrixEngine.init({ kinds: DEVICE_KIND_IDS, variant }, 7);

describe('the table', () => {
  test('row by row and cell by cell come to the same', () => {
    let state = begin();
    for (const a of DEVICE_KIND_IDS) {
      for (const b of DEVICE_KIND_IDS) {
        state = matrixEngine.step(state, { type: 'cell', a, b, guess: null }).state;
        expect(findViolation(matrixEngine, state)).toBeNull();
      }
    }
    expect(state.cells).toEqual(getFullMatrix().cells);
  });
  test('a prediction is compared with the outcome, and a cell is simulated once', () => {
    const cell = { type: 'cell', a: 'symmetric', b: 'restricted-cone', guess: 'relayed' } as const;
    const { state, events } = matrixEngine.step(begin(), cell);
    expect(events).toEqual([{ kind: 'cell', key: cellKey(cell.a, cell.b), right: false }]);
    expect(matrixEngine.caption(state, events)).toMatch(/hole punching.*relayed/);
    expect(matrixEngine.refusalReason(state, cell)).toMatch(/already/);
  });
  test('guessing ports changes one hard side against an easy one, and nothing else', () => {
    const before = getFullMatrix();
    expect(matrixEngine.refusalReason(begin(), { type: 'guessing' })).toMatch(/all pairs/);
    const captions: string[] = [];
    let state = before;
    while (matrixEngine.refusalReason(state, { type: 'guessing' }) === null) {
      const step = matrixEngine.step(state, { type: 'guessing' });
      state = step.state;
      expect(findViolation(matrixEngine, state)).toBeNull();
      captions.push(matrixEngine.caption(state, step.events));
    }
    expect(matrixEngine.refusalReason(state, { type: 'guessing' })).toMatch(/already/);
    const hard = new Set(['symmetric', 'linux-random']);
    for (const [key, { a, b, outcome }] of Object.entries(state.cells)) {
      const was = before.cells[key]!.outcome;
      if (outcome.path !== 'birthday') {
        expect(outcome, key).toEqual(was);
        continue;
      }
      expect(was.path).toBe('relayed');
      expect(hard.has(a) !== hard.has(b), key).toBe(true);
    }
    const met = Object.values(state.cells).filter(({ outcome }) => outcome.path === 'birthday');
    expect(met.length).toBeGreaterThanOrEqual(12);
    expect(formatPath(met[0]!.outcome)).toBe('guessed');
    // Each step retries one cell; the last caption is the summary.
    expect(captions.length).toBeGreaterThan(20);
    for (const caption of captions.slice(0, -1)) {
      expect(caption).toMatch(/guessing, A \(/);
    }
    expect(captions.at(-1)).toContain(`${met.length} more`);
  });
});

describe('circumstances', () => {
  /** Returns the rows with one letter per path: direct, punched, relayed. */
  function summarizeMatrix(id: MatrixVariantId): string {
    const { cells } = getFullMatrix(id);
    const kinds = [
      'none',
      'full-cone',
      'port-restricted-cone',
      'symmetric',
      'udp-blocked',
    ] as const;
    return kinds
      .map((a) => kinds.map((b) => cells[cellKey(a, b)]!.outcome.path!.charAt(0)).join(''))
      .join(' ');
  }
  test('each has a table of its own', () => {
    expect(Object.fromEntries(MATRIX_VARIANT_IDS.map((id) => [id, summarizeMatrix(id)]))).toEqual({
      plain: 'ddddr dpppr dpprr dprrr rrrrr',
      // Without a device, A needs no port mapping.
      asked: 'ddddr ddddr ddddr ddddr rrrrr',
      // A is behind a port-restricted cone at the least.
      'carrier-a': 'dpprr dpprr dpprr dprrr rrrrr',
      // A peer without a device is directly reachable in the carrier's network.
      carrier: 'ddddr drrrr drrrr drrrr rrrrr',
      'carrier-hairpin': 'ddddr dpprr dpprr drrrr rrrrr',
      'carrier-asked': 'ddddr ddddr ddddr ddddr rrrrr',
      ipv6: 'ddddr dpppr dpppr dpppr rrrrr',
      // The UDP-blocking device is a port-restricted cone for TCP.
      tcp: 'ddddd dpppp dpprp dprrr dpprp',
    });
  });
  test('switching the variant resets the matrix; the current one is refused', () => {
    const { state, events } = matrixEngine.step(getFullMatrix(), {
      type: 'circumstances',
      id: 'tcp',
    });
    expect(state).toEqual(begin('tcp'));
    expect(matrixEngine.caption(state, events)).toMatch(/TCP/);
    expect(matrixEngine.refusalReason(state, { type: 'circumstances', id: 'tcp' })).toMatch(
      /already/,
    );
    expect(matrixEngine.refusalReason(state, { type: 'circumstances', id: 'plain' })).toBeNull();
  });
  test('a row’s caption names the variant and the most common drop reason', () => {
    const row = { type: 'row', a: 'symmetric' } as const;
    const { state, events } = matrixEngine.step(begin('carrier'), row);
    expect(matrixEngine.caption(state, events)).toMatch(
      /^One carrier, no hairpin\. .* 10 .* 1 .* 9 .* 8 .*carrier’s NAT: .*hairpinning/,
    );
  });
  test.each(MATRIX_VARIANT_IDS)('%s: no invariant breaks', (id) => {
    expect(findViolation(matrixEngine, getFullMatrix(id))).toBeNull();
  });
  test('where guessing is refused it would have changed nothing', () => {
    const birthday = { sockets: 256, probes: 2048, intervalMs: 10 };
    const guessing = { servers: 2, birthday, rounds: 50 } as const;
    expect(matrixEngine.refusalReason(getFullMatrix('carrier'), { type: 'guessing' })).toMatch(
      /carrier/,
    );
    const behind = createCellConfig('carrier', 'symmetric', 'port-restricted-cone');
    expect(simulateConnection({ ...behind, ...guessing }, 7).path).toBe('relayed');
    for (const { outcome, a, b } of Object.values(getFullMatrix('ipv6').cells)) {
      expect(outcome.path === 'relayed').toBe([a, b].includes('udp-blocked'));
    }
  });
});
