import { type AnyScenario, loadConfig } from '../src/lab/engine.ts';
import { THOROUGH } from '../src/lab/testing/thorough.ts';
import { type AnyFrame, computeFrames, createMainRun, labelFrames } from '../src/lab/timeline.ts';
import { getTopicPath, type Topic } from '../src/lab/topic.ts';
import { getLeadIn } from '../src/player/invitation.ts';
import { topics } from '../src/topics.ts';

/** A scenario of the registry with the frames that its own engine gives it here, in Node. */
export interface KnownRun {
  readonly topic: Topic;
  readonly scenario: AnyScenario;
  readonly path: string;
  readonly frames: readonly AnyFrame[];
  readonly last: number;
  readonly labels: Readonly<Record<string, number>>;
  captionAt(frame: number): string;
}

const unfolded = new Map<string, Promise<KnownRun>>();

async function know(topic: Topic, plain: AnyScenario): Promise<KnownRun> {
  const scenario = await loadConfig(plain);
  const frames = computeFrames(scenario, createMainRun(scenario));
  return {
    topic,
    scenario,
    path: `/embed/${topic.id}/${scenario.id}/`,
    frames,
    last: frames.length - 1,
    labels: labelFrames(scenario, frames),
    captionAt: (index) => {
      const { state, events } = frames[index]!;
      return scenario.engine.caption(state, events);
    },
  };
}

export function knownRun(topic: Topic, scenario: AnyScenario): Promise<KnownRun> {
  const key = `${topic.id}/${scenario.id}`;
  const known = unfolded.get(key) ?? know(topic, scenario);
  unfolded.set(key, known);
  return known;
}

/** The frames of a run that have pages of their own: the one it opens with, and each with a label. */
export function drawnAhead(run: KnownRun): readonly (readonly [string, number])[] {
  const { path, labels, last, scenario } = run;
  const labelled = Object.entries(labels).map(([label, at]) => [`${path}${label}/`, at] as const);
  const moment = labels[scenario.poster] ?? Number(scenario.poster);
  const { from = getLeadIn(moment, last).from } = scenario.opening ?? {};
  return [[path, labels[from] ?? Number(from)], ...labelled];
}

/** Every scenario's page, known without running an engine. */
export const listed = topics.flatMap((topic) =>
  topic.scenarios.map((scenario) => ({
    topic,
    scenario,
    path: `/embed/${topic.id}/${scenario.id}/`,
  })),
);

/** The first few scenarios of each kind of figure: what tests look at that would tell the same of more. */
export function representatives(each: number): typeof listed {
  const seen = new Map<string, number>();
  return listed.filter(({ topic, scenario }) => {
    const kind = `${topic.id}/${scenario.figures[0]}`;
    seen.set(kind, (seen.get(kind) ?? 0) + 1);
    return seen.get(kind)! <= each;
  });
}

/** For checks of code that all figures share: one kind of each topic; all kinds in a thorough run. */
export const sampledKinds = representatives(1).filter(
  ({ topic }, index, all) => THOROUGH || topic !== all[index - 1]?.topic,
);

/** The run that tests of the player use: the first one that there is. */
export function subject(): Promise<KnownRun> {
  const [topic] = topics;
  return knownRun(topic!, topic!.scenarios[0]!);
}

export const articles = [...new Set(topics.filter(({ article }) => article).map(getTopicPath))];
/** Those of the other topics are made the same way. */
export const galleries = ['/figures/', `/figures/${topics[0]!.id}/`];
const proofs = ['/proofs/', '/proofs/lsm/leveldb/'];
const found = ['/about/', '/glossary/', '/play/', '/slides/', ...proofs];
export const plainPages = ['/', ...galleries, ...found, ...articles];
