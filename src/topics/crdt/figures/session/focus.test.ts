import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getText } from '../../engine/algorithm.ts';
import { getReplica } from '../../engine/session/references.ts';
import { getStructure } from '../../engine/structure.ts';
import { play, SESSION_IDS } from '../../scenarios/testing/play.ts';
import { createPanelView } from '../tree/panel-view.ts';
import { layOutPanels } from '../tree/picture-layout.ts';
import { createFocusedTree, findFocus } from './focus.ts';

/** Lists the focused replica's tree in each algorithm, for each frame. */
function listTrees(id: string) {
  const { frames } = play(id);
  return frames.map((frame) => {
    const { state, index } = frame;
    const focus = findFocus((frames[index - 1] ?? frame).state, frame, state.focusedAuthor);
    return state.networks.map((_, i) => createFocusedTree(state, i, state.focusedAuthor, focus));
  });
}

test.each(SESSION_IDS)('%s: every comparison agrees with the order that is drawn', (id) => {
  for (const [index, trees] of listTrees(id).entries()) {
    for (const { doc, current, comparison, algorithm } of trees) {
      if (!comparison) continue;
      const { indexOf } = getStructure(doc);
      const isBefore = indexOf(current!.id) < indexOf(comparison.with);
      expect(isBefore, `${algorithm.id}, frame ${index}`).toBe(comparison.outcome === 'before');
    }
  }
});

test.each(['fugue-rule', 'backward', 'both-replace', 'figure-7-words'])(
  '%s: an upright tree has no child above its parent, and every node above the text',
  (id) => {
    const trees = listTrees(id).map((each) => each.slice(0, 2));
    const finalDocs = trees.at(-1)!.map(({ doc }) => doc);
    const options = { height: 314, isNarrow: true, hasTagRow: true, minColumns: 10, finalDocs };
    for (const sources of trees) {
      layOutPanels(sources, options).forEach((box, i) => {
        const { nodes, edges, cellY, radius } = createPanelView(sources[i]!, box);
        expect(edges.filter(({ from, to }) => to.y < from.y)).toEqual([]);
        expect(nodes.filter(({ y }) => !(y + radius < cellY))).toEqual([]);
        const { doc, current } = sources[i]!;
        if (getStructure(doc).indexOf(current?.id ?? null) >= 0)
          expect(nodes.filter(({ mark }) => mark === 'current')).toHaveLength(1);
      });
    }
  },
);

test('the worked example has the tree that the article derives by hand', () => {
  const { frames, at } = play('fugue-rule');
  const { doc } = getReplica(frames[at('chart')]!.state, 0, 0);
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

test('the article asks about “h” beside a tree that marks no earlier insertion', () => {
  const article = readFileSync('content/causal-trees-vs-fugue.mdx', 'utf8');
  const id = /<Predict scenario="([^"]+)" question="place"/.exec(article)![1]!;
  const { scenario, frames, at } = play(id);
  const question = scenario.questions!.place!;
  const [asked, answered] = [question.at, question.reveal].map(
    (label) => listTrees(id)[at(label)]![0]!,
  );
  expect([getText(asked!.doc), asked!.current?.value]).toEqual(['cart', undefined]);
  expect(frames[at(question.at)]!.events).toEqual([]);
  expect(answered!.current).toMatchObject({ value: 'h', side: 'right' });
});

test('the panel of “cart” marks the new “r”, which hangs to the left below “t”', () => {
  const [tree] = listTrees('fugue-rule')[play('fugue-rule').at('cart')]!;
  const options = { height: 314, isNarrow: false, hasTagRow: true, minColumns: 10 };
  const [box] = layOutPanels([tree!], { ...options, finalDocs: [tree!.doc] });
  const { nodes, edges, tags } = createPanelView(tree!, box!);
  expect(nodes.map(({ label, id }) => `${label} ${id}`)).toEqual(['c 3A', 'a 1A', 'r 4A', 't 2A']);
  const [, a, r, t] = nodes;
  expect(nodes.filter(({ mark }) => mark === 'current')).toEqual([r]);
  expect(edges.filter(({ isCurrent }) => isCurrent)).toMatchObject([
    { side: 'left', from: { x: t!.x }, to: { x: r!.x } },
  ]);
  expect(tags.map(({ targetX }) => targetX)).toEqual([a!.x, t!.x]);
});
