import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { findLabelledFrame } from '#core/testing/labelled-frame.ts';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { listTextFaults } from '#drawing/sketch/testing/faults.ts';
import { clusterEngine } from '../engine/engine.ts';
import { createCluster, DEFAULT_CONFIG } from '../engine/state.ts';
import { type ClusterEvent, type ClusterState, LEVELS, METHODS } from '../engine/types.ts';
import { scenarios } from '../scenarios/index.ts';
import { findNote } from './cluster-view.ts';
import { drawCluster } from './draw-cluster.ts';
import { HEIGHT, NARROW_HEIGHT } from './layout.ts';

test.each([
  ['async-failover', 'replicated', null],
  ['async-failover', 'crashed', { kind: 'only copy', node: 'A', ids: 'c' }],
  ['async-failover', 'lost', { kind: 'lost', node: 'B', ids: 'c' }],
  ['wrong-standby', 'crashed', { kind: 'only standby', node: 'B', ids: 'a' }],
  ['fenced-primary', 'waiting', { kind: 'unconfirmed', node: 'A', ids: 'b' }],
  ['replication-lag', 'backwards', { kind: 'read', node: 'C', ids: '', isBad: true }],
  // The reader is asked to predict the next commit at this frame.
  ['two-primaries', 'promoted', null],
])('the note of %s at %s', (id, label, expected) => {
  const { state, events } = findLabelledFrame(scenarios, id, label).frame;
  expect(findNote(state, events[0])).toEqual(expected && expect.objectContaining(expected));
});

function listFaults(state: ClusterState, event: ClusterEvent | undefined): readonly string[] {
  const columns = Math.max(1, state.writes.length);
  const scene = {
    state,
    settled: state,
    event,
    columns,
    canSend: true,
    canSelect: true,
    selected: undefined,
  };
  return (['wide', 'narrow'] as const).flatMap((layout) => {
    const height = layout === 'wide' ? HEIGHT : NARROW_HEIGHT;
    const sketch = createSketch((canvas) => drawCluster(canvas, scene), layout, height);
    return listTextFaults(sketch).map((fault) => `${layout}: ${fault}`);
  });
}

test('no text is clipped or overlaps in random runs, which show no write’s ID', () => {
  const faults = new Set<string>();
  for (let seed = 1; seed <= 40; seed += 1) {
    const draw = createDraw(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[draw(items.length)]!;
    let state = createCluster({
      ...DEFAULT_CONFIG,
      ...(seed % 5 === 0
        ? { system: 'mongodb', count: 1, level: pick(['local', 'on'] as const) }
        : { count: draw(3), method: pick(METHODS), level: pick(LEVELS) }),
      fences: draw(2) > 0,
    });
    for (let i = 0; i < 30; i += 1) {
      const all = clusterEngine.enabled(state);
      const normal = all.filter(({ type }) => type === pick(['write', 'ship']));
      const action = pick(normal.length > 0 && draw(3) > 0 ? normal : all);
      const step = clusterEngine.step(state, action);
      const texts = [
        clusterEngine.describe(state, action),
        clusterEngine.caption(step.state, step.events),
      ];
      state = step.state;
      for (const text of texts) if (/(rites?|Send) [a-h]\b/.test(text)) faults.add(text);
      for (const fault of listFaults(state, step.events[0])) faults.add(fault);
    }
  }
  expect([...faults]).toEqual([]);
});
