import { assertLegal, defineEngine } from '../../../../lab/engine.ts';
import { textOf, visible } from '../algorithm.ts';
import { fugue } from '../plain/index.ts';
import { begin, deliver, insertAfter, mark, missing, type Network, sync } from '../replica.ts';
import { graphemes } from '../script.ts';
import { type Edit, headsOf } from './graph.ts';
import { rewriteInto, startCopy } from './transform.ts';
import {
  type MergingAction,
  type MergingConfig,
  type MergingEvent,
  type MergingState,
  mergingActions,
  type Written,
} from './types.ts';
import { goBack, isDirect, mergedIn, receive, startWalker, tidy, walk } from './walker.ts';
import { caption, describe } from './words.ts';

/** Whose copy is merged into, and who else writes. */
export const [HERE, THERE] = [0, 1] as const;

/** The edits that have yet to be merged, in the order in which they were written. */
export const waiting = ({ history, walker }: MergingState): readonly number[] => {
  const merged = mergedIn(walker);
  return [...history.keys()].filter((edit) => !merged.has(edit));
};

/** How many places operational transformation has rewritten since the two parted. */
export const rewritten = ({ rewrites }: MergingState): number =>
  rewrites.reduce((sum, { steps }) => sum + steps.length, 0);

/** What one of the two has before them. */
export const lettersOf = ({ crdt }: MergingState, author: number): readonly string[] =>
  visible(crdt.replicas[author]!.doc).map(({ value }) => value);

const actionOf = ([author, at, remove, insert]: Written): MergingAction => ({
  type: 'write',
  author,
  at,
  remove,
  insert,
});

/** Both write what they write apart, and then all of it is merged; after a what-if too. */
export function courseOf(
  state: MergingState,
  { hasDeviated }: { readonly hasDeviated: boolean },
): MergingAction | null {
  const { apart, shared } = state.config;
  const next = apart[state.history.length - shared.length];
  if (next && !hasDeviated) return actionOf(next);
  const merge: MergingAction = { type: 'merge' };
  return refusalReason(state, merge) === null ? merge : null;
}

function begun(config: MergingConfig): MergingState {
  const empty: MergingState = {
    config,
    history: [],
    shared: 0,
    piece: [],
    together: true,
    transformed: startCopy(HERE),
    crdt: begin(fugue, 2),
    walker: startWalker(fugue),
    rewrites: [],
  };
  const after = config.shared.reduce((state, one) => {
    // A link can hold a past of its own.
    assertLegal({ refusalReason }, state, actionOf(one));
    const next = written(state, one);
    return met(one[0] === THERE ? merged(next) : next);
  }, empty);
  return { ...parted(after), together: true };
}

/** Both get what they lack, and the next edit begins another stretch. */
function met(state: MergingState): MergingState {
  return { ...state, crdt: sync(state.crdt, HERE, THERE), together: true };
}

/** An edit, in its author’s copy. */
function written(before: MergingState, [author, at, remove, text]: Written): MergingState {
  const state = before.together ? parted(before) : before;
  const insert = graphemes(text);
  const counter = state.crdt.replicas[author]!.seen[author]! + 1;
  const seen = state.history
    .map((edit, place) => ({ place, own: edit.id.replica === author }))
    .filter(({ place, own }) => own || place < state.shared);
  const parents = headsOf(state.history, new Set(seen.map(({ place }) => place)));
  const edit: Edit = { id: { replica: author, counter }, parents, at, remove, insert };
  const after = {
    ...state,
    history: [...state.history, edit],
    crdt: typed(state.crdt, author, edit),
  };
  return author === HERE ? intoTexts(after, state.history.length) : after;
}

const parted = (state: MergingState): MergingState => ({
  ...state,
  together: false,
  shared: state.history.length,
  piece: state.walker.text,
  rewrites: [],
});

function typed(crdt: Network, author: number, { at, remove, insert }: Edit): Network {
  const shown = visible(crdt.replicas[author]!.doc).map(({ id }) => id);
  const without = remove > 0 ? mark(crdt, author, 'delete', shown.slice(at, at + remove)) : crdt;
  return insert.length > 0
    ? insertAfter(without, author, shown[at - 1] ?? null, ...insert)
    : without;
}

/** The edit goes into the two texts that are kept without a tree. */
function intoTexts(state: MergingState, edit: number): MergingState {
  const { history, walker, transformed, rewrites } = state;
  const { copy, rewrites: steps } = rewriteInto(transformed, history, edit);
  return {
    ...state,
    transformed: copy,
    walker: walk(receive(walker, [edit]), history, edit).walker,
    rewrites: steps.length > 0 ? [...rewrites, { edit, steps }] : rewrites,
  };
}

/** The next edit of the other reaches all three. */
function merged(state: MergingState): MergingState {
  const [edit] = waiting(state);
  const { remove, insert } = state.history[edit!]!;
  const messages = missing(state.crdt, THERE, HERE).slice(0, remove + insert.length);
  const crdt = messages.reduce((before, message) => deliver(before, HERE, message), state.crdt);
  return intoTexts({ ...state, crdt }, edit!);
}

function refusalReason(state: MergingState, action: MergingAction): string | null {
  const { walker, config } = state;
  const [here, there] = config.authors;
  if (action.type === 'merge') {
    const idle = waiting(state).length === 0 && !walker.tree;
    return idle ? `${there} has written nothing that ${here} does not have.` : null;
  }
  if (walker.tree) return `What ${there} has written is still being merged.`;
  const { length } = lettersOf(state, action.author);
  const { at, remove, insert } = action;
  if (at + remove > length) {
    return `${config.authors[action.author]}’s text has ${length} letters.`;
  }
  return remove === 0 && insert === '' ? 'Nothing is written, and nothing is deleted.' : null;
}

/** Merging on, or a few things that either might write. */
function enabled(state: MergingState): readonly MergingAction[] {
  const merge: MergingAction = { type: 'merge' };
  const writes = [HERE, THERE].flatMap((author): readonly MergingAction[] => {
    const { length } = lettersOf(state, author);
    const write = { type: 'write', author } as const;
    return [
      { ...write, at: 0, remove: 0, insert: 'hot ' },
      { ...write, at: length, remove: 0, insert: '!' },
      { ...write, at: 0, remove: Math.min(3, length), insert: '' },
    ];
  });
  return [merge, ...writes].filter((action) => refusalReason(state, action) === null);
}

function mergeStep(state: MergingState): {
  readonly state: MergingState;
  readonly events: readonly MergingEvent[];
} {
  const { walker, history } = state;
  const [edit, ...later] = waiting(state);
  if (edit === undefined) {
    return {
      state: met({ ...state, walker: tidy(walker, history) }),
      events: [{ kind: 'dropped' }],
    };
  }
  const direct = isDirect(walker, history, edit);
  if (!direct && !walker.tree) {
    const all = receive(walker, [edit, ...later]);
    const back = { ...all, tree: goBack(all, history, edit) };
    return { state: { ...state, walker: back }, events: [{ kind: 'arrived', edit }] };
  }
  const after = merged(state);
  const over = direct && later.length === 0;
  const at = walk(walker, history, edit).changes[0]?.at ?? 0;
  return { state: over ? met(after) : after, events: [{ kind: 'merged', edit, direct, at }] };
}

/**
 * Two people write apart, and one text is merged in three ways: by operational transformation, by
 * a CRDT that keeps its tree, and by eg-walker, which builds one for the fork.
 */
export const mergingEngine = defineEngine<MergingConfig, MergingState, MergingAction, MergingEvent>(
  {
    actions: mergingActions,
    init: begun,
    enabled,
    refusalReason,
    step(state, action) {
      if (action.type === 'merge') return mergeStep(state);
      const { author, at, remove, insert } = action;
      const after = written(state, [author, at, remove, insert]);
      return {
        state: after,
        events: [{ kind: 'written', author, edit: after.history.length - 1 }],
      };
    },
    caption,
    describe,
    invariants: {
      'eg-walker reads as the CRDT'({ crdt, walker }) {
        const [theirs, ours] = [textOf(crdt.replicas[HERE]!.doc), walker.text.join('')];
        return theirs === ours ? null : `The CRDT reads “${theirs}”, and eg-walker “${ours}”`;
      },
    },
    markKinds: [
      { id: 'written', label: 'somebody writes', tone: 'soft' },
      { id: 'merged', label: 'an edit is merged', tone: 'ink' },
      { id: 'arrived', label: 'edits meet', tone: 'active' },
      { id: 'dropped', label: 'the tree is dropped', tone: 'accent' },
    ],
    markKind: ([event]) => event?.kind ?? null,
    stepSizes: [{ id: 'step', label: 'Step' }],
    stepSize: () => 0,
    frameGroup: ([event]) => (event?.kind === 'written' ? `written by ${event.author}` : null),
  },
);
