import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DEVICE_KIND_IDS, type DeviceKindId } from '../kinds.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import { DEFAULT_PAIR, type PairConfig } from '../pair.ts';
import { buildPairTopology } from '../pair-topology.ts';
import { applyPreset, PRESETS } from '../presets.ts';
import { type KernelCase, parseKernelLog, toPairConfig } from '../testing/kernel-case.ts';
import { evaluateRemedies, type RemedyResult } from './evaluate.ts';
import type { RemedyId } from './remedies.ts';

const SEED = 7;

/** Observes data deliveries from raw events, independently of the outcome logic. */
function observeDeliveries(config: PairConfig): {
  readonly direct: boolean;
  readonly relayed: boolean;
} {
  let state = createNetState(buildPairTopology(config), SEED);
  const seen = { direct: false, relayed: false };
  while (state.queue.length > 0) {
    const stepped = advance(state);
    state = stepped.state;
    for (const event of stepped.events) {
      if (event.kind !== 'receive' || !['a', 'b'].includes(event.host)) continue;
      const { by, payload } = event.packet;
      if (payload.is === 'data' && by !== event.host) seen.direct = true;
      if (payload.is === 'relayed') seen.relayed = true;
    }
  }
  return seen;
}

function expectOutcomeMatchesPackets(
  { remedy, side, outcome, config }: RemedyResult,
  works: boolean,
): void {
  const { direct, relayed } = observeDeliveries(config);
  const about = `${config.a} × ${config.b}: ${remedy} ${side}`;
  const isDirect = { direct: true, punched: true, birthday: true, relayed: false };
  expect(direct, about).toBe(outcome.path !== null && isDirect[outcome.path]);
  expect(outcome.connected, about).toBe(direct || relayed);
  if (works) expect(outcome.connected, about).toBe(true);
}

describe('remedy outcomes match the delivered packets', () => {
  for (const a of DEVICE_KIND_IDS) {
    test(`${a} against every kind, each side first, with and without a relay`, () => {
      let played = 0;
      for (const b of DEVICE_KIND_IDS) {
        for (const waits of [DEFAULT_PAIR.waits, { a: 100, b: 0 }]) {
          for (const relay of [true, false]) {
            const { works, fails } = evaluateRemedies(
              { ...DEFAULT_PAIR, a, b, waits, relay, rounds: 4 },
              SEED,
            );
            for (const tried of works) expectOutcomeMatchesPackets(tried, true);
            for (const tried of fails) expectOutcomeMatchesPackets(tried, false);
            played += works.length + fails.length;
          }
        }
      }
      expect(played).toBeGreaterThan(10);
    });
  }
});

test('remedy outcomes match the packets for all presets', () => {
  for (const a of PRESETS) {
    for (const b of PRESETS) {
      const pair = applyPreset(
        applyPreset({ ...DEFAULT_PAIR, relay: true, rounds: 4 }, 'a', a.id),
        'b',
        b.id,
      );
      const { works, fails } = evaluateRemedies(pair, SEED);
      for (const tried of works) expectOutcomeMatchesPackets(tried, true);
      for (const tried of fails) expectOutcomeMatchesPackets(tried, false);
    }
  }
});

/** Results recorded by `npm run test:kernel`. */
const KERNEL_RESULTS = parseKernelLog(
  readFileSync(join(import.meta.dirname, '../../compared/linux.txt'), 'utf8'),
);
const findKernelResult = ({ a, b, first, change }: KernelCase): string | undefined =>
  KERNEL_RESULTS.find(
    ([cell]) => cell.a === a && cell.b === b && cell.first === first && cell.change === change,
  )?.[1];

/** Device kind that results from a remedy, among the kinds that the kernel test builds. */
const BECOMES: Partial<Record<RemedyId, Partial<Record<DeviceKindId, DeviceKindId>>>> = {
  // `MASQUERADE` without `--random-fully`.
  'static-port': { 'linux-random': 'linux' },
  // `iptables -A INPUT -i wan -j DROP`.
  'drop-early': { 'linux-open': 'linux' },
};

/** The cell in which Linux has played what was tried; `null` where it has not. */
function cellOf({ remedy, side, and }: RemedyResult, cell: KernelCase): KernelCase | null {
  if (and) return null;
  if (remedy === 'low-ttl') return { ...cell, change: 'low time to live' };
  if (remedy === 'forward') return side === 'a' ? { ...cell, change: 'port forwarded to A' } : null;
  const becomes = BECOMES[remedy];
  if (!becomes) return null;
  const changed = (own: 'a' | 'b') =>
    side === own || side === 'both' ? becomes[cell[own]] : cell[own];
  const [a, b] = [changed('a'), changed('b')];
  return a && b ? { ...cell, a, b } : null;
}

test('remedies that Linux can run have the recorded kernel outcome', () => {
  const held: Partial<Record<RemedyId, number>> = {};
  for (const [cell] of KERNEL_RESULTS.filter(([{ change }]) => change === null)) {
    const { works, fails } = evaluateRemedies({ ...toPairConfig(cell), relay: true }, SEED);
    for (const tried of [...works, ...fails]) {
      const played = cellOf(tried, cell);
      const seen = played && findKernelResult(played);
      if (!seen) continue;
      const { path } = tried.outcome;
      const ours = path === 'relayed' ? 'not connected' : 'connected';
      expect(seen.split(',')[0], `${JSON.stringify(played)}`).toBe(ours);
      held[tried.remedy] = (held[tried.remedy] ?? 0) + 1;
    }
  }
  expect(Object.keys(held).sort()).toEqual(['drop-early', 'forward', 'low-ttl', 'static-port']);
});
