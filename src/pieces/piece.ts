import type { Proof } from '../lab/comparison.ts';
import {
  type AnyScenario,
  createScriptedCourse,
  defineScenario,
  type LabEvent,
  type PlayableEngine,
  type Scenario,
} from '../lab/engine.ts';

/** One figure with a page of its own, `/pieces/<id>/`. */
export interface Piece {
  /** Name of the piece's folder and figure, and last segment of its URL. */
  readonly id: string;
  readonly title: string;
  /** Question shown below the title. */
  readonly question: string;
  /** ID of the topic whose article the piece belongs to. */
  readonly topic: string;
  /** ID of the topic in the URLs of the piece's scenarios. Default: `pieces`. */
  readonly listedIn: string;
  /** Action of each answer button, by label. The engine takes or refuses it. */
  readonly choices?: Readonly<Record<string, unknown>>;
  /** Whether the opening button injects a fault, and is therefore red. */
  readonly isDestructive?: true;
  /** Main takeaway, in one sentence. */
  readonly lesson: string;
  /** Teaser for the topic's article, in a sentence or two. */
  readonly articleTeaser: string;
  /** ID of another piece to recommend. */
  readonly alternative?: string;
  /** Height of the panel below the controls, in CSS pixels. Default: 0. */
  readonly panelHeight?: number;
  /** Scenarios of the piece. Its page opens the first. */
  readonly scenarios: readonly AnyScenario[];
  /** The comparison in `compared.json`. */
  readonly proof?: Omit<Proof, 'id' | 'comparisonFiles' | 'figures' | 'title'>;
}

type PieceScenario<Config, State, Action, Event extends LabEvent> = Omit<
  Scenario<Config, State, Action, Event>,
  'id' | 'engine' | 'figures' | 'seed' | 'maxFrames' | 'title' | 'summary'
> &
  Partial<Pick<Scenario<Config, State, Action, Event>, 'seed' | 'maxFrames' | 'title' | 'summary'>>;

const DEFAULT_MAX_FRAMES = 100;

/** Creates the label predicate for the frame after a number of actions. */
export const afterActions =
  (actions: number) =>
  ({ index }: { readonly index: number }): boolean =>
    index === actions;

/** Creates a scripted course from named parts, with a label at the end of each. */
export function createLabelledCourse<Action>(parts: Readonly<Record<string, readonly Action[]>>) {
  const actions: Action[] = [];
  const labels: Record<string, ReturnType<typeof afterActions>> = {};
  for (const [label, part] of Object.entries(parts)) {
    actions.push(...part);
    labels[label] = afterActions(actions.length);
  }
  return { course: createScriptedCourse(actions), labels };
}

/** Defines a piece from its engine and its scenarios (`runs`) by ID. */
export function definePiece<Config, State, Action, Event extends LabEvent>({
  engine,
  runs,
  ...rest
}: Omit<Piece, 'scenarios' | 'listedIn' | 'choices'> & {
  readonly listedIn?: string;
  readonly choices?: NoInfer<Readonly<Record<string, Action>>>;
  readonly engine: PlayableEngine<Config, State, Action, Event>;
  readonly runs: NoInfer<Readonly<Record<string, PieceScenario<Config, State, Action, Event>>>>;
}): Piece {
  const { id: figure, title, question: summary } = rest;
  const scenarios = Object.entries(runs).map(([id, run], at) =>
    defineScenario(engine, {
      ...{ title, summary, maxFrames: DEFAULT_MAX_FRAMES, isVariant: at > 0 },
      ...run,
      id,
      figures: [figure],
    }),
  );
  return { listedIn: 'pieces', ...rest, scenarios };
}
