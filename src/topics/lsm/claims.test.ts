import { expect, test } from 'vitest';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser } from '#core/testing/random-runs.ts';
import { getScenario } from '#core/topic.ts';
import {
  findKeepReason,
  findOlderValueLevel,
  takesOnlyOverlaps,
} from './engine/sim/compaction-facts.ts';
import { simEngine } from './engine/sim/engine.ts';
import { listWrongReads } from './engine/sim/invariants.ts';
import { countLostWrites, logsWrites } from './engine/sim/log-facts.ts';
import { applySettings, readSettings } from './engine/sim/settings.ts';
import type {
  Command,
  Entry,
  SimAction,
  SimConfig,
  SimEvent,
  SimState,
  Table,
} from './engine/sim/types.ts';
import type { CompactionPick } from './engine/tree/picker.ts';
import type { SimFrame } from './figures/sim-view.ts';
import { getCosts } from './figures/simulator/costs.ts';
import { previewNextPick } from './figures/store/pick.ts';
import { simulator } from './simulator.ts';
import { lsm } from './topic.ts';

const presets = simulator.presets
  .map((id) => getScenario(lsm, id))
  .filter(({ config, configSchema }) => config.hasLetterKeys && configSchema);

const RULES: readonly SimConfig['rules'][] = [
  {},
  {},
  { skipLog: true },
  { dropTombstonesEarly: true },
  { ignoreSnapshots: true },
];

const chooseConfig = (config: SimConfig, { pick }: Chooser) =>
  applySettings(config, {
    ...readSettings(config),
    strategy: pick(['leveled', 'leveled', 'tiered'] as const),
    memtableEntries: pick([2, 3]),
    level0Trigger: pick([2, 3]),
    hasFilters: pick([true, false]),
    rules: pick(RULES),
  });

const RESTART: readonly SimAction[] = [{ type: 'crash' }, { type: 'recover' }];

/** Mostly lets the store work, and uses few keys, so that their versions meet in compactions. */
function chooseActions({ state }: SimFrame, { draw, pick }: Chooser): SimAction[] | null {
  const { config, snapshots, job } = state;
  if (job && snapshots.length > 0 && draw(8) === 0)
    return [{ type: 'release', seq: snapshots[0]! }];
  const pending = simEngine.pendingAction!(state);
  if (pending && draw(12) > 0) return [pending];
  if (config.rules.skipLog && draw(8) === 0) return [...RESTART, ...RESTART];
  const key = pick([config.trackedKey ?? 0, 0, 1, 2, draw(config.keys)]);
  const put: Command = { kind: 'put', key, value: draw(100) };
  const commands: Command[] = [put, put, put, put, { kind: 'delete', key }, { kind: 'get', key }];
  if (draw(4) > 0) return [{ type: 'manual', command: pick(commands) }];
  return draw(2) === 0 ? [{ type: 'snapshot' }] : null;
}

const listTableEntries = ({ version }: SimState) =>
  version.levels.flat().flatMap(({ entries }) => entries);
const listEntries = (state: SimState) => [
  ...state.memtable.entries,
  ...(state.immutable?.memtable.entries ?? []),
  ...listTableEntries(state),
];

/** Returns the newest of all stored versions of a key up to a sequence number, without a lookup. */
const findVisible = (state: SimState, key: number, seq = state.seq) =>
  listEntries(state)
    .filter((entry) => entry.key === key && entry.seq <= seq)
    .toSorted((a, b) => b.seq - a.seq)[0];

const sumBytes = ({ config }: SimState, entries: readonly Entry[]) =>
  entries.reduce((total, { bytes }) => total + config.keyBytes + bytes, 0);
const getValueSeq = (entry: Entry | null | undefined) => (entry?.type === 'put' ? entry.seq : null);
const listLive = (state: SimState) =>
  state.acknowledged!.flatMap((_, key) => findVisible(state, key) ?? []).filter(getValueSeq);
const findEvent = <Kind extends SimEvent['kind']>({ events }: SimFrame, kind: Kind) =>
  events.find((event): event is Extract<SimEvent, { kind: Kind }> => event.kind === kind);

function findKept(frame: SimFrame) {
  const merged = findEvent(frame, 'merged');
  const isAlone = merged?.entries === 1 && !findEvent(frame, 'installed');
  return isAlone && merged.last.fate.kept ? merged.last.entry : null;
}

checkClaims<SimFrame, SimConfig>(
  { presets, runs: 400, length: 90, chooseConfig, chooseActions },
  {
    'a violation counts each key whose newest stored value is not the acknowledged one'({ state }) {
      if (state.isCrashed) return null;
      const wrong = state.acknowledged!.flatMap((entry, key) =>
        getValueSeq(entry) === getValueSeq(findVisible(state, key)) ? [] : key,
      );
      if (wrong.length === 0) return null;
      return [listWrongReads(state, state.acknowledged!, state.seq).map(({ key }) => key), wrong];
    },
    'writes go to the WAL exactly if the run’s first frame says so'(frame, { frames }) {
      if (!findEvent(frame, 'acknowledged')) return null;
      const [{ state: start }] = frames as [SimFrame];
      return [logsWrites(start.config), frame.state.counters.walBytes > start.counters.walBytes];
    },
    'a crash loses the stored writes that recovery does not bring back'(frame, { frames }) {
      const event = findEvent(frame, 'crashed');
      if (!event) return null;
      const recovered = simEngine.step(frame.state, { type: 'recover' }).state;
      const kept = new Set(listEntries(recovered).map(({ seq }) => seq));
      const lost = listEntries(frames[frame.index - 1]!.state).filter(({ seq }) => !kept.has(seq));
      return [countLostWrites(event), lost.length];
    },
    'an entry that is kept for a snapshot is what an open snapshot sees'(frame) {
      const [entry, { state }] = [findKept(frame), frame];
      if (!entry || findKeepReason(state, entry) !== 'seen-by-snapshot') return null;
      return [true, state.snapshots.some((seq) => findVisible(state, entry.key, seq) === entry)];
    },
    'an entry that a snapshot may need is newer than an open snapshot'(frame) {
      const [entry, { state }] = [findKept(frame), frame];
      const reasons = ['newer-than-snapshot', 'hides-from-snapshot'];
      if (!entry || !reasons.includes(findKeepReason(state, entry))) return null;
      return [true, state.snapshots.some((seq) => seq < entry.seq)];
    },
    'a value that a tombstone hides comes back without the newer versions'(frame) {
      const tombstones = findEvent(frame, 'installed')
        ?.decision.inputs.flat()
        .flatMap(({ entries }) => entries.filter(({ type }) => type === 'delete'));
      if (!tombstones?.length) return null;
      const { state } = frame;
      const hasOlderValue = ({ key, seq }: Entry) =>
        Array.from({ length: seq }, (_, before) => findVisible(state, key, before)).some(
          getValueSeq,
        );
      return [
        tombstones.map((tombstone) => findOlderValueLevel(state.version, tombstone) !== null),
        tombstones.map(hasOlderValue),
      ];
    },
    'inputs that are said to overlap the first pick share a key range with it'(frame) {
      const decision = findEvent(frame, 'picked')?.decision;
      if (decision?.level !== 0 || !decision.inputs[0].length) return null;
      const listKeys = ({ smallest, largest }: Table) =>
        Array.from({ length: largest.user - smallest.user + 1 }, (_, i) => smallest.user + i);
      const keys = new Set(listKeys(decision.seed));
      const overlaps = (table: Table) => listKeys(table).some((key) => keys.has(key));
      return [takesOnlyOverlaps(decision), decision.inputs[0].every(overlaps)];
    },
    'a forecast without a reservation is the compaction that follows'({ state }) {
      const preview = state.manual && !state.pending && previewNextPick(state);
      if (!preview || preview.labels[0]!.length > 1) return null;
      let next = state;
      while (next.job?.kind !== 'compaction')
        next = simEngine.step(next, simEngine.pendingAction!(next)!).state;
      const listSeqs = ({ inputs }: CompactionPick<Table>) =>
        inputs.flat().flatMap(({ entries }) => entries.map(({ seq }) => seq));
      return [listSeqs(preview.decision), listSeqs(next.job.decision)];
    },
    'the live bytes are those of the keys that a get finds'({ state }) {
      if (state.isCrashed || !state.config.rules.dropTombstonesEarly) return null;
      const live = listLive(state);
      return [state.counters.liveBytes, sumBytes(state, live)];
    },
    'the space amplification after one write is the stored bytes per live byte'(frame, { frames }) {
      const { state, index } = frame;
      if (state.seq !== frames[0]!.state.seq + 1 || !findEvent(frame, 'acknowledged')) return null;
      const live = listLive(state);
      if (live.length === 0 || frames[index - 1]!.state.manual) return null;
      if (state.config.sizing !== 'logical') return null;
      return [
        getCosts(frames, index).space,
        sumBytes(state, listEntries(state)) / sumBytes(state, live),
      ];
    },
  },
);

test('without the WAL, a crash loses all three keys, and a second crash no further one', () => {
  const { config, seed } = getScenario(lsm, 'empty-ratio-4');
  const puts = [0, 2, 3].map(
    (key): SimAction => ({ type: 'manual', command: { kind: 'put', key, value: 1 } }),
  );
  let state = simEngine.init({ ...config, rules: { skipLog: true } }, seed);
  const losses: number[] = [];
  for (const action of [...puts, ...RESTART, ...RESTART]) {
    const step = simEngine.step(state, action);
    state = step.state;
    for (const event of step.events)
      if (event.kind === 'crashed') losses.push(countLostWrites(event));
  }
  expect(losses).toEqual([3, 0]);
  expect(listWrongReads(state, state.acknowledged!, state.seq).map(({ key }) => key)).toEqual([
    0, 2, 3,
  ]);
});
