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
  /** Also the name of its folder and of its figure. */
  readonly id: string;
  readonly title: string;
  /** Its question, below the title. */
  readonly question: string;
  /** Topic of the article that it belongs to. */
  readonly topic: string;
  /** Topic that lists its scenarios and is part of their addresses, `pieces` unless given. */
  readonly listedIn: string;
  /**
   * Answers to the question that its first run opens with, and the action that each one means: the
   * engine takes it or says why not. On the page of the piece they are the buttons.
   */
  readonly choices?: Readonly<Record<string, unknown>>;
  /** Whether the button of its question breaks something, and is red. */
  readonly harmful?: true;
  /** What its reader knows afterwards, in a sentence. */
  readonly lesson: string;
  /** Why to read its article next, in a sentence or two. */
  readonly next: string;
  /** ID of the piece to go on with, for a reader who knows that article. */
  readonly alternative?: string;
  /** Height of the panel below its controls, in CSS pixels; none if absent. */
  readonly panel?: number;
  /** Its first scenario has the piece's own ID. */
  readonly scenarios: readonly AnyScenario[];
  /** The comparison in `compared.json`. */
  readonly proof?: Omit<Proof, 'id' | 'comparisonFiles' | 'figures' | 'title'>;
}

type Run<Config, State, Action, Event extends LabEvent> = Omit<
  Scenario<Config, State, Action, Event>,
  'id' | 'engine' | 'figures' | 'seed' | 'maxFrames' | 'title' | 'summary'
> &
  Partial<Pick<Scenario<Config, State, Action, Event>, 'seed' | 'maxFrames' | 'title' | 'summary'>>;

const LIMIT = 100;

/** The label of the frame after so many actions. */
export const after =
  (actions: number) =>
  ({ index }: { readonly index: number }): boolean =>
    index === actions;

/** A scripted course in parts, and the frame at the end of each as a label. */
export function inParts<Action>(parts: Readonly<Record<string, readonly Action[]>>) {
  const actions: Action[] = [];
  const labels: Record<string, ReturnType<typeof after>> = {};
  for (const [label, part] of Object.entries(parts)) {
    actions.push(...part);
    labels[label] = after(actions.length);
  }
  return { course: createScriptedCourse(actions), labels };
}

/** Defines a piece by its engine and its runs, by ID; the first is the piece's own. */
export function piece<Config, State, Action, Event extends LabEvent>({
  engine,
  runs,
  ...rest
}: Omit<Piece, 'scenarios' | 'listedIn' | 'choices'> & {
  readonly listedIn?: string;
  readonly choices?: NoInfer<Readonly<Record<string, Action>>>;
  readonly engine: PlayableEngine<Config, State, Action, Event>;
  readonly runs: NoInfer<Readonly<Record<string, Run<Config, State, Action, Event>>>>;
}): Piece {
  const { id: figure, title, question: summary } = rest;
  const scenarios = Object.entries(runs).map(([id, run], at) =>
    defineScenario(engine, {
      ...{ title, summary, maxFrames: LIMIT, isVariant: at > 0 },
      ...run,
      id,
      figures: [figure],
    }),
  );
  return { listedIn: 'pieces', ...rest, scenarios };
}
