import { type AnyScenario, type CourseContext, defineScenario, type Frame } from '#core/engine.ts';
import { getText, type Id } from '../engine/algorithm.ts';
import { deletingEngine } from '../engine/deleting/engine.ts';
import { getRefusalReason } from '../engine/deleting/legal.ts';
import type { Guarantee } from '../engine/deleting/search.ts';
import type {
  DeleteRule,
  DeletingAction,
  DeletingEvent,
  DeletingState,
  ReplicaAction,
} from '../engine/deleting/types.ts';

export type DeletingFrame = Frame<DeletingState, DeletingAction, DeletingEvent>;

/**
 * Returns a course that follows the script while the action log is a prefix of it: also after a
 * change of rule, but not after an action of the reader's.
 */
function createCourse(script: readonly ReplicaAction[]) {
  return (state: DeletingState, _: CourseContext): DeletingAction | null => {
    const prefix = script.slice(0, state.actionLog.length);
    const next = script[state.actionLog.length];
    if (!next || JSON.stringify(prefix) !== JSON.stringify(state.actionLog)) return null;
    return getRefusalReason(state, next) === null ? next : null;
  };
}

interface DeletionScript {
  readonly rule: DeleteRule;
  readonly text: string;
  readonly script: readonly ReplicaAction[];
}

const FIGURES = ['Deletes'];
/** Larger than the scripts need, to leave room for the reader's actions. */
const BOUNDS = { letters: 9, deletions: 4 };

const createScenarioOptions = ({ rule, text, script }: DeletionScript) => ({
  config: { authors: ['Ada', 'Ben'], text, rule, bounds: BOUNDS },
  maxFrames: 120,
  course: createCourse(script),
  figures: FIGURES,
});

const id = (replica: number, counter: number): Id => ({ replica, counter });
const [ADA, BEN] = [0, 1];
/** ID of the a in “cat”, which Ada has typed. */
const A = id(ADA, 2);
const [BENS_R, ADAS_DELETION] = [id(BEN, 1), id(ADA, 4)];

/** Ben inserts r into “cat” while Ada deletes its a; then both operations are delivered. */
const CART_SCRIPT: readonly ReplicaAction[] = [
  { type: 'insert', author: BEN, after: A, value: 'r' },
  { type: 'delete', author: ADA, target: A },
  { type: 'deliver', to: ADA, operation: BENS_R },
  { type: 'deliver', to: BEN, operation: ADAS_DELETION },
];

const isFirstFrame = ({ index }: DeletingFrame) => index === 0;
const afterActions = (actionCount: number) => (frame: DeletingFrame) =>
  frame.state.actionLog.length === actionCount;
const LABELS = {
  start: isFirstFrame,
  typed: afterActions(1),
  deleted: afterActions(2),
  'letter-arrives': afterActions(3),
  merged: afterActions(4),
};

const formatTexts = ({ state }: DeletingFrame) =>
  state.replicas.map(({ doc }) => getText(doc)).join(' and ');

const QUESTIONS = {
  texts: {
    text: 'Ben has typed r behind a, and Ada has deleted a. What do the two read once both have heard of both?',
    at: 'deleted',
    reveal: 'merged',
    choices: () => ['crt and crt', 'c and c', 'rtc and rtc', 'rct and crt'],
    answer: formatTexts,
  },
};

const tombstone = defineScenario(deletingEngine, {
  ...createScenarioOptions({ rule: 'tombstone', text: 'cat', script: CART_SCRIPT }),
  id: 'delete-tombstone',
  title: 'Delete: leave a tombstone',
  summary: 'Ada deletes a letter while Ben types behind it: the ghost keeps its place.',
  phases: { 'concurrent edits': 'start', merge: 'deleted' },
  labels: LABELS,
  questions: QUESTIONS,
  poster: 'letter-arrives',
});

const drop = defineScenario(deletingEngine, {
  ...createScenarioOptions({ rule: 'drop-children', text: 'cat', script: CART_SCRIPT }),
  id: 'delete-drop-children',
  expectedViolations: ['nothing is lost'],
  title: 'Delete: drop its children',
  summary: 'The rest of the word goes with the letter, and so does what Ben has typed behind it.',
  labels: LABELS,
  questions: QUESTIONS,
  poster: 'merged',
});

const toRoot = defineScenario(deletingEngine, {
  ...createScenarioOptions({ rule: 'reattach-to-root', text: 'cat', script: CART_SCRIPT }),
  id: 'delete-to-start',
  expectedViolations: ['nothing jumps'],
  title: 'Delete: hang its children on the start',
  summary: 'Nothing is lost and all agree, and the end of the word jumps to its beginning.',
  labels: LABELS,
  questions: QUESTIONS,
  poster: 'deleted',
});

const toParent = defineScenario(deletingEngine, {
  ...createScenarioOptions({ rule: 'reattach-to-parent', text: 'cat', script: CART_SCRIPT }),
  id: 'delete-to-parent',
  expectedViolations: ['convergence'],
  title: 'Delete: hang its children on its parent',
  summary: 'Whoever hears of the deletion first no longer knows who that parent was.',
  labels: LABELS,
  questions: QUESTIONS,
  poster: 'merged',
});

const siblings = defineScenario(deletingEngine, {
  ...createScenarioOptions({
    rule: 'reattach-to-parent',
    text: 'ac',
    script: [
      { type: 'insert', author: ADA, after: id(ADA, 1), value: 'b' },
      { type: 'insert', author: ADA, after: id(ADA, 2), value: 'd' },
      { type: 'delete', author: ADA, target: id(ADA, 2) },
    ],
  }),
  id: 'delete-among-siblings',
  expectedViolations: ['nothing jumps'],
  title: 'Delete: a letter meets new siblings',
  summary: 'One author alone: hung on its grandparent, a letter is sorted in before another.',
  labels: { start: isFirstFrame, typed: afterActions(2), deleted: afterActions(3) },
  isVariant: true,
  poster: 'deleted',
});

/** Creates a scenario that replays a counterexample found by `searchDeletes`. */
export function createCounterexampleScenario(
  rule: DeleteRule,
  actions: readonly DeletingAction[],
  name: Pick<AnyScenario, 'id' | 'title' | 'expectedViolations'>,
): AnyScenario {
  const script = actions.filter((action): action is ReplicaAction => action.type !== 'rule');
  return defineScenario(deletingEngine, {
    ...createScenarioOptions({ rule, text: '', script }),
    ...name,
    summary: `The shortest history from an empty text that breaks it: ${script.length} steps.`,
    labels: { start: isFirstFrame, broken: afterActions(script.length) },
    isVariant: true,
    poster: 'broken',
  });
}

const insertAction = (author: number, value: string, behind: Id | null): ReplicaAction => ({
  type: 'insert',
  author,
  after: behind,
  value,
});
const deliverAction = (to: number, operation: Id): ReplicaAction => ({
  type: 'deliver',
  to,
  operation,
});

/** Result of `searchDeletes` for each faulty rule; a test repeats the search and compares. */
export const SHORTEST_COUNTEREXAMPLES: readonly {
  readonly rule: DeleteRule;
  readonly guarantee: Guarantee;
  readonly script: readonly ReplicaAction[];
}[] = [
  {
    rule: 'drop-children',
    guarantee: 'nothing is lost',
    script: [
      insertAction(ADA, 'a', null),
      insertAction(ADA, 'b', id(ADA, 1)),
      { type: 'delete', author: ADA, target: id(ADA, 1) },
    ],
  },
  {
    rule: 'reattach-to-root',
    guarantee: 'nothing jumps',
    script: [
      insertAction(ADA, 'a', null),
      insertAction(ADA, 'b', null),
      insertAction(ADA, 'c', id(ADA, 1)),
      { type: 'delete', author: ADA, target: id(ADA, 1) },
    ],
  },
  {
    rule: 'reattach-to-parent',
    guarantee: 'convergence',
    script: [
      insertAction(ADA, 'a', null),
      insertAction(ADA, 'b', id(ADA, 1)),
      insertAction(ADA, 'c', id(ADA, 2)),
      deliverAction(BEN, id(ADA, 1)),
      deliverAction(BEN, id(ADA, 2)),
      { type: 'delete', author: BEN, target: id(ADA, 2) },
      deliverAction(BEN, id(ADA, 3)),
      deliverAction(ADA, id(BEN, 1)),
    ],
  },
];

const TITLES: Readonly<Record<string, string>> = {
  'drop-children': 'The shortest way to lose a letter',
  'reattach-to-root': 'The shortest way to make a letter jump',
  'reattach-to-parent': 'The shortest way to end up apart',
};

/** Scenarios of `deletingEngine`, exported separately so that their figure loads no others. */
export const deleteScenarios: readonly AnyScenario[] = [
  tombstone,
  drop,
  toRoot,
  toParent,
  siblings,
  ...SHORTEST_COUNTEREXAMPLES.map(({ rule, guarantee, script }) =>
    createCounterexampleScenario(rule, script, {
      id: `shortest-${rule}`,
      title: TITLES[rule]!,
      expectedViolations: [guarantee],
    }),
  ),
];
