import { toKey } from '../../engine/algorithm.ts';
import { countTransforms, LOCAL } from '../../engine/history/engine.ts';
import type { MergingFrame } from '../../scenarios/history.ts';

/** Two short lines. */
export type PaneCaption = readonly [string, string?];

/** Returns a frame's captions for operational transformation, the CRDT and eg-walker. */
export function getPaneCaptions({
  state,
  events: [event],
}: MergingFrame): readonly [PaneCaption, PaneCaption, PaneCaption] {
  const { config, history, transforms } = state;
  const [localName, remoteName] = config.authors;
  const total = countTransforms(state);
  switch (event?.kind) {
    case 'arrived': {
      const { at } = history[event.edit]!;
      return [
        state.ot.unacknowledged.length - state.forkIndex > 1
          ? [`${remoteName} had not seen these edits.`, 'Each may move the place.']
          : [`${remoteName} had not seen this edit.`, 'It may move the place.'],
        [`${remoteName}’s letters say themselves`, 'where they hang.'],
        [`Back there, place ${at} is right:`, `${localName}’s letters do not count.`],
      ];
    }
    case 'merged':
      if (event.direct) break;
      return [
        total > 1 ? [`${total} places rewritten so far.`] : describeShift(transforms[0]?.steps[0]),
        [
          `${remoteName}’s letters hang on ${describeParent(state, event.edit)},`,
          'in both copies.',
        ],
        [`It finds place ${event.at}, with a tree`, 'of the fork alone.'],
      ];
    case 'dropped':
      return [
        [total === 1 ? 'One place was rewritten.' : `${total} places were rewritten.`],
        ['The tree stays.'],
        ['The tree is gone.'],
      ];
  }
  return [
    ['Nothing has to be rewritten.'],
    ['Each letter hangs in a tree.'],
    ['One text, and no tree.'],
  ];
}

function describeShift(
  step: { readonly from: number; readonly to: number } | undefined,
): PaneCaption {
  const by = step ? step.to - step.from : 0;
  if (by === 0) return ['Nothing before it has changed,', 'so it keeps its place.'];
  const letters = Math.abs(by) === 1 ? 'One letter' : `${Math.abs(by)} letters`;
  return by > 0
    ? [`${letters} came before it:`, `${step!.from} + ${by} = ${step!.to}`]
    : [`${letters} before it went:`, `${step!.from} − ${-by} = ${step!.to}`];
}

/** Names the parent of an edit's first inserted element. */
function describeParent({ crdt, history }: MergingFrame['state'], edit: number): string {
  const { id, remove } = history[edit]!;
  const first = toKey({ ...id, counter: id.counter + remove });
  const { doc } = crdt.replicas[LOCAL]!;
  const parent = toKey(doc.find((letter) => toKey(letter.id) === first)?.parent ?? null);
  const value = doc.find((letter) => toKey(letter.id) === parent)?.value;
  return value === undefined ? 'the start' : value === ' ' ? 'a space' : `“${value}”`;
}
