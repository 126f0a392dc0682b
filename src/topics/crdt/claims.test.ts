import { getCourse } from '#core/engine.ts';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser, RandomRun } from '#core/testing/random-runs.ts';
import { getText, type ListElement, listVisible, toKey } from './engine/algorithm.ts';
import { countAvoidableBrokenPairs } from './engine/broken-pairs.ts';
import {
  findIntrusion,
  hasConcurrentInserts,
  listConcurrentElements,
} from './engine/interleaving.ts';
import type { Replica } from './engine/replica.ts';
import { getFirstReceiver, listReceivedChains } from './engine/session/facts.ts';
import { createEditAction } from './engine/session/input.ts';
import { getReplica, isFullySynced } from './engine/session/references.ts';
import type { SessionAction, SessionConfig, SessionState } from './engine/session/types.ts';
import { meetsDefinition, splitsPassage } from './engine/testing/interleaving-definitions.ts';
import { createAlgorithmPanels, hasConverged } from './figures/sideways/panels.ts';
import { scenarios } from './scenarios/index.ts';
import type { SessionFrame } from './scenarios/scripted-session.ts';
import { simulator } from './simulator.ts';

type Run = RandomRun<SessionFrame, SessionConfig>;

/** Deletes, from right to left, every character that is concurrent with no other. */
function deleteSharedText(state: SessionState, author: number): readonly SessionAction[] {
  const { doc, log } = getReplica(state, 0, author);
  const contested = new Set(listConcurrentElements(doc, log));
  const mask = listVisible(doc).map((each) =>
    (contested.has(each) ? ' ' : '#').repeat(each.value.length),
  );
  return [...mask.join('').matchAll(/#+/g)]
    .reverse()
    .map(({ index, 0: { length } }) =>
      createEditAction(state, 0, author, { from: index, to: index + length, text: '' }),
    );
}

/** Lets one author put a character on both sides of the text, and another type inside it. */
function encloseText(
  state: SessionState,
  author: number,
  inside: number,
): readonly SessionAction[] {
  const other = (author + 1) % state.online.length;
  const type = (who: number, at: number, text: string) =>
    createEditAction(state, 0, who, { from: at, to: at, text });
  const { length } = getText(getReplica(state, 0, author).doc);
  const connect = (online: boolean): readonly SessionAction[] =>
    state.online.map((_, each) => ({ type: 'online', author: each, online }));
  return [
    ...connect(false),
    type(author, length, ')'),
    type(author, 0, '('),
    type(other, inside, '*'),
    ...connect(true),
  ];
}

/** Types and deletes in the editors, connects them, or leaves the choice to the What if menu. */
function chooseActions(
  { state, index }: SessionFrame,
  { draw }: Chooser,
): readonly SessionAction[] | null {
  const { online, queue, merging, config } = state;
  if (merging && merging.beat < merging.beatCount - 1)
    return new Array(merging.beatCount).fill({ type: 'next' });
  const deliveries = queue.flatMap(([from, to]) =>
    new Array(config.detail === 'edits' ? 1 : 4).fill({ type: 'deliver', from, to }),
  );
  if (queue.length > 0 && draw(8) > 0) return [...deliveries, { type: 'compare' }];
  const [author, choice] = [draw(online.length), draw(20)];
  const { length } = getText(getReplica(state, 0, author).doc);
  if (isFullySynced(state) && length > 1 && draw(3) === 0)
    return hasConcurrentInserts(getReplica(state, 0, author))
      ? deleteSharedText(state, author)
      : encloseText(state, author, 1 + draw(length - 1));
  if (choice < 3) return null;
  if (choice < 4) return [draw(3) ? { type: 'undo', author } : { type: 'join' }];
  if (choice < 7) {
    const isApart = online.includes(false);
    return online.map((_, each) => ({ type: 'online', author: each, online: isApart }));
  }
  const from = [0, 0, length, draw(length + 1)][draw(4)]!;
  const to = Math.min(length, from + (choice < 12 ? 1 + draw(3) : 0));
  const codes = Array.from({ length: choice < 10 ? 0 : 1 + draw(3) }, (_, i) => 3 * index + i);
  const text = String.fromCodePoint(...codes.map((code) => 0x4e00 + code));
  return [createEditAction(state, 0, author, { from, to, text })];
}

const listReplicas = ({ state }: SessionFrame): readonly Replica[] =>
  state.networks.map((_, algorithm) => getReplica(state, algorithm, state.focusedAuthor));

const isInterleaved = (replica: Replica): boolean => findIntrusion(replica) !== null;

/** Returns the verdicts of all algorithms before and after an edit of a merged text. */
function judgeEdit({ action, index, state }: SessionFrame, { frames }: Run) {
  const before = frames[index - 1]?.state;
  if (action?.type !== 'edit' || !isFullySynced(before!)) return null;
  const [old, now] = [before!, state].map((each) =>
    each.networks.map((_, i) => isInterleaved(getReplica(each, i, action.author))),
  );
  return { action, old: old!, now: now! };
}

/** Whether two authors have exchanged all operations whenever one of them has received any. */
function isWholeExchange({ index, state }: SessionFrame, { frames }: Run): boolean {
  let isHalfway = false;
  for (const { action, state: each } of frames.slice(1, index + 1)) {
    if (isHalfway && action!.type === 'edit') return false;
    isHalfway = (isHalfway || action!.type === 'deliver') && !isFullySynced(each);
  }
  return state.online.length === 2;
}

/** Returns the text that a frame adds to the focused replica, and the text that it takes away. */
function diffText({ state, index }: SessionFrame, { frames }: Run, algorithm: number) {
  const [old, now] = [frames[index - 1]!.state, state].map((each) =>
    listVisible(getReplica(each, algorithm, state.focusedAuthor).doc),
  );
  const subtract = (all: readonly ListElement[], some: readonly ListElement[]) => {
    const keys = new Set(some.map(({ id }) => toKey(id)));
    return all.filter(({ id }) => !keys.has(toKey(id)));
  };
  return { added: subtract(now!, old!), removed: subtract(old!, now!) };
}

const joinText = (elements: readonly ListElement[]): string =>
  elements.map(({ value }) => value).join('');

checkClaims<SessionFrame, SessionConfig>(
  {
    presets: simulator.presets.map((id) => scenarios.find((each) => each.id === id)!),
    runs: 700,
    length: 26,
    chooseActions,
  },
  {
    'typing in a merged text changes no verdict': (frame, run) => {
      const edit = judgeEdit(frame, run);
      return edit?.action.remove.length === 0 ? [edit.now, edit.old] : null;
    },
    'deleting from a merged text does not interleave it': (frame, run) => {
      const edit = judgeEdit(frame, run);
      return edit && [edit.now, edit.now.map((verdict, i) => verdict && edit.old[i])];
    },
    'two authors’ text is interleaved if a character splits a concurrent passage': (frame, run) => {
      if (frame.events.at(-1)?.kind !== 'delivered' || !isWholeExchange(frame, run)) return null;
      const replicas = listReplicas(frame).filter((_, i) => i === 0 || i === 1 + (run.seed % 3));
      return [replicas.map(isInterleaved), replicas.map(splitsPassage)];
    },
    'the verdict follows the written definition': (frame, { seed }) => {
      if (frame.state.merging) return null;
      const replicas = listReplicas(frame).filter((_, i) => i === 0 || i === 1 + (seed % 3));
      return [replicas.map(isInterleaved), replicas.map(meetsDefinition)];
    },
    'a text without tombstones that breaks Definition 4 of the Fugue paper is interleaved': (
      frame,
    ) => {
      if (frame.events.at(-1)?.kind !== 'delivered') return null;
      const broken = listReplicas(frame).filter(
        ({ doc }) => !doc.some(({ deleted }) => deleted) && countAvoidableBrokenPairs(doc) > 0,
      );
      return broken.length > 0 ? [broken.every(isInterleaved), true] : null;
    },
    'FugueMax never interleaves': (frame) => {
      const replica = listReplicas(frame)[frame.state.config.algorithms.indexOf('fugue-max')]!;
      return [isInterleaved(replica), false];
    },
    'every compared algorithm has the badge of its verdict': (frame, { frames, seed }) => {
      if (frame.events.at(-1)?.kind !== 'delivered' || !hasConverged(frame)) return null;
      const compared = [0, 1 + (seed % (frame.state.networks.length - 1))];
      const verdicts = compared.map((i) => isInterleaved(listReplicas(frame)[i]!));
      const input = { frame, previous: frames[frame.index - 1]!, maxRows: 6, explains: true };
      const panels = createAlgorithmPanels(input, compared);
      return [panels.map(({ badge }) => badge?.tone === 'bad'), verdicts];
    },
    'received text is the receiver’s new text': (frame, run) => {
      const [
        {
          state,
          events: [event],
          index,
        },
        algorithm,
      ] = [frame, run.seed % 2];
      if (event?.kind !== 'delivered' || !event.count) return null;
      const old = getReplica(run.frames[index - 1]!.state, 0, state.focusedAuthor).versionVector;
      const added = diffText(frame, run, algorithm).added.filter(
        ({ id }) => id.counter > old[id.replica]!,
      );
      const texts = listReceivedChains(state, algorithm, event.count).map(({ text }) => text);
      // Several chains arrive in the order of typing, which need not be that of the text.
      const normalize = (text: string) => (texts.length > 1 ? [...text].sort().join('') : text);
      return [normalize(texts.join('')), normalize(joinText(added))];
    },
    'an undo or redo reports the text that it deletes and restores': (frame, run) => {
      const [event] = frame.events;
      if (event?.kind !== 'edit' || event.how === 'typed') return null;
      const { removed, added } = diffText(frame, run, 0);
      return [[event.removed, event.text], [removed, added].map(joinText)];
    },
    'the author who receives first has the first new operations': ({ state, events }, run) => {
      if (events[0]?.kind !== 'sync') return null;
      const { engine } = run.scenario;
      const action = getCourse(run.scenario, run.config)(state, {
        actionCount: 0,
        hasDeviated: true,
      });
      const next: SessionState = engine.step(state, action).state;
      const countOperations = (each: SessionState, author: number) =>
        getReplica(each, 0, author).log.length;
      const receiver = state.online.findIndex(
        (_, i) => countOperations(next, i) > countOperations(state, i),
      );
      return [getFirstReceiver(state), receiver];
    },
  },
);
