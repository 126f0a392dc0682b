import { expect, test } from 'vitest';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { sessionEngine } from '../../engine/session/engine.ts';
import { getReplica } from '../../engine/session/references.ts';
import { scenarios } from '../../scenarios/index.ts';
import type { SessionFrame } from '../../scenarios/scripted-session.ts';
import { createPanelView } from '../tree/panel-view.ts';
import { layOutPanels } from '../tree/picture-layout.ts';
import { getStructure } from '../tree/source.ts';
import { replayByIndex } from './by-index.ts';
import { contractLines } from './line-tree.ts';
import { createScene, type SessionStage } from './scene.ts';

function play(id: string) {
  const scenario = scenarios.find((each) => each.id === id)!;
  const frames = computeFrames(scenario, createMainRun(scenario)) as readonly SessionFrame[];
  const getPicture = (index: number) => {
    const props = { scenario, frames, frame: frames[index]! } as SessionStage;
    return createScene(props, [...frames[0]!.state.networks.keys()]).picture;
  };
  return { frames, labels: labelFrames(scenario, frames), getPicture };
}

const IDS = scenarios.filter(({ engine }) => engine === sessionEngine).map(({ id }) => id);

test.each(IDS)('%s: every comparison agrees with the order that is drawn', (id) => {
  const { frames, getPicture } = play(id);
  for (const { index } of frames) {
    for (const { doc, current, comparison, algorithm } of getPicture(index).sources) {
      if (!comparison) continue;
      const { indexOf } = getStructure(doc);
      const isBefore = indexOf(current!.id) < indexOf(comparison.with);
      expect(isBefore, `${algorithm.id}, frame ${index}`).toBe(comparison.outcome === 'before');
    }
  }
});

test.each(IDS)('%s: no child is above its parent, and every node is above the text', (id) => {
  const { frames, getPicture } = play(id);
  for (const { index } of frames) {
    const { sources, finalDocs } = getPicture(index);
    const options = { height: 314, isNarrow: true, hasTree: true, hasTagRow: true, minColumns: 10 };
    layOutPanels(sources.slice(0, 2), { ...options, finalDocs }).forEach((box, i) => {
      const { nodes, edges, cellY, radius } = createPanelView(sources[i]!, box);
      expect(edges.filter(({ from, to }) => to.y < from.y)).toEqual([]);
      expect(nodes.filter(({ y }) => !(y + radius < cellY))).toEqual([]);
      const { doc, current } = sources[i]!;
      if (getStructure(doc).indexOf(current?.id ?? null) >= 0)
        expect(nodes.filter(({ mark }) => mark === 'current')).toHaveLength(1);
    });
  }
});

test('the worked example has the tree that the article derives by hand', () => {
  const { labels, getPicture } = play('fugue-rule');
  const { doc } = getPicture(labels.chart!).sources[0]!;
  const { parents } = getStructure(doc);
  expect(
    doc.map(({ value, side }, i) => `${value}: ${side} of ${doc[parents[i]!]?.value ?? 'start'}`),
  ).toEqual([
    'c: left of a',
    'h: right of c',
    'a: right of start',
    'r: left of t',
    't: right of a',
  ]);
});

test('plain indexes diverge where character IDs converge', () => {
  const { frames, labels } = play('shifted-index');
  expect(replayByIndex(frames, labels.apart!)).toEqual(['stea', 'team']);
  expect(replayByIndex(frames, labels.merged!)).toEqual(['stema', 'steam']);
});

test('lines added at the top are siblings in a causal tree, and two chains in Fugue', () => {
  const { state } = play('tunnel').frames.at(-1)!;
  const [causal, fugue] = [0, 1].map((i) => contractLines(getReplica(state, i, 0).doc));
  expect(getStructure(causal!).parents).toEqual([-1, -1, -1, -1, -1, -1]);
  expect(fugue!.map(({ value }) => value).join(' ')).toBe('FRUIT apples bananas BAKERY bread cake');
  expect(getStructure(fugue!).parents).toEqual([1, 2, -1, 4, 5, -1]);
});
