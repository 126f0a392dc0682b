import { join } from 'node:path';
import * as v from 'valibot';
import type * as Engine from '../../src/lab/engine.ts';
import type * as Link from '../../src/lab/link.ts';
import type * as Timelines from '../../src/lab/timeline.ts';
import type { Topic } from '../../src/lab/topic.ts';
import { FACTS } from '../facts/index.ts';
import { pressed } from './pressed.ts';
import { type Draw, drawFrom, poolOf, sampleOf } from './sample.ts';

/** A link as a commit wrote it, and what that commit's own code showed there. */
export interface RecordedLink {
  /** The address parameters. */
  readonly link: string;
  /** The shapes of the changes that it holds. */
  readonly changes: readonly string[];
  /** The frame that is shown, of how many, and the kind of action that led to it. */
  readonly frame: number;
  readonly frames: number;
  readonly action: string | null;
  /** Facts of that frame, and of the last one where the run was changed. */
  readonly shows: unknown;
  readonly ends?: unknown;
}

/** By topic and scenario. */
export type RecordedLinks = Readonly<Record<string, readonly RecordedLink[]>>;

/** The commit's own core. */
interface Code {
  readonly engine: typeof Engine;
  readonly link: typeof Link;
  readonly timeline: typeof Timelines;
}

/** Actions that are tried in a scenario to find one of each kind. */
const TRIES = 400;
/** Runs with a second change, at most, in one scenario. */
const MOST_PAIRS = 6;

/** The type of an action, and the names of its lists that are not empty: `edit remove`. */
const shapeOf = (action: unknown): string =>
  [
    kindOf(action),
    ...Object.entries(action ?? {}).flatMap(([name, value]) =>
      Array.isArray(value) && value.length > 0 ? [name] : [],
    ),
  ].join(' ');

const kindOf = (action: unknown): string =>
  (action as { readonly type?: string } | null)?.type ?? (action ? 'press' : 'none');

export async function record(checkout: string): Promise<string> {
  const load = (path: string) => import(join(checkout, 'src', path));
  const { topics }: { topics: readonly Topic[] } = await load('topics.ts');
  const code: Code = {
    engine: await load('lab/engine.ts'),
    link: await load('lab/link.ts'),
    timeline: await load('lab/timeline.ts'),
  };
  const here = process.cwd();
  // A scenario may read a file of the site by a relative path.
  process.chdir(checkout);
  const lines: string[] = [];
  for (const { id, scenarios } of topics) {
    for (const scenario of scenarios) {
      const links = await linksOf(code, id, scenario, scenarios).catch((error: Error) => {
        console.warn(`${id}/${scenario.id} left out: ${error.message}`);
        return [];
      });
      const rows = links.map((link) => `  ${JSON.stringify(link)}`);
      lines.push(`${JSON.stringify(`${id}/${scenario.id}`)}: [\n${rows.join(',\n')}\n ]`);
    }
  }
  process.chdir(here);
  return `{\n ${lines.join(',\n ')}\n}`;
}

async function linksOf(
  code: Code,
  topic: string,
  listed: Engine.AnyScenario,
  siblings: readonly Engine.AnyScenario[],
): Promise<RecordedLink[]> {
  const scenario = await code.engine.loadConfig(listed);
  const main = code.timeline.openTimeline(scenario);
  const plain = main.branches[0]!;
  const last = plain.frames.length - 1;
  const labelled = Object.values(code.timeline.labelFrames(scenario, plain.frames));
  const frames = new Set([...labelled.slice(0, 2), Math.floor(last / 2), last]);
  const links = [...frames].map((frame) => linkTo(code, topic, scenario, plain, frame));
  const draw = drawFrom(1 + links.length + last);
  const found = [
    ...(await whatIfs(code, topic, scenario, main, draw)),
    ...remakes(code, scenario, siblings),
  ];
  for (const [i, branch] of found.entries()) {
    const at = branch.run.deviations.at(-1)?.at ?? branch.frames.length - 2;
    const end = branch.frames.length - 1;
    // What the change brought about, or, every third time, something later.
    const frame = i % 3 === 2 ? Math.min(end, at + 1 + draw(end - at)) : at + 1;
    links.push(linkTo(code, topic, scenario, branch, frame));
  }
  return links.filter(({ link }) => link.length <= code.link.MAX_RUN_TEXT);
}

function linkTo(
  { link }: Code,
  topic: string,
  scenario: Engine.AnyScenario,
  branch: Timelines.Branch,
  index: number,
): RecordedLink {
  const facts = FACTS[topic]! as (state: unknown) => unknown;
  const frame = branch.frames[index]!;
  const end = branch.frames.at(-1)!;
  return {
    link: String(link.createLinkParameters(branch, index, scenario.seed)),
    changes: branch.run.deviations.map(({ action }) => shapeOf(action)),
    frame: index,
    frames: branch.frames.length,
    action: frame.action && kindOf(frame.action),
    shows: facts(frame.state),
    ...(end !== frame && branch.parent !== null && { ends: facts(end.state) }),
  };
}

/** Runs with one change of each kind of action, and some with a second change after the first. */
async function whatIfs(
  { timeline }: Code,
  topic: string,
  scenario: Engine.AnyScenario,
  main: Timelines.Timeline,
  draw: Draw,
): Promise<readonly Timelines.Branch[]> {
  const schema = await actionsOf(scenario);
  const { engine } = scenario;
  const found = new Map<string, Timelines.Branch>();
  for (let i = 0; i < TRIES; i++) {
    const earlier = [...found.values()];
    const pairs = earlier.filter(({ run }) => run.deviations.length > 1).length;
    const grows = i % 4 === 3 && earlier.length > 0 && pairs < MOST_PAIRS;
    const parent = grows ? earlier[draw(earlier.length)]! : null;
    const base = parent ? { ...main, branches: [main.branches[0]!, parent] } : main;
    const from = parent ?? main.branches[0]!;
    const first = parent ? parent.forkAt + 1 : 0;
    const at = first + draw(from.frames.length - first);
    const { state } = from.frames[at]!;
    const menu = [...engine.enabled(state), ...pressed(topic, state)];
    const action =
      i % 2 === 0 && menu.length > 0
        ? menu[draw(menu.length)]
        : sampleOf(schema, poolOf(state), draw);
    const kind = `${parent ? `${shapeOf(parent.run.deviations[0]!.action)}, then ` : ''}${shapeOf(action)}`;
    if (found.has(kind) || !v.safeParse(schema, action).success) continue;
    try {
      const next = timeline.forkBranch({ ...base, nextId: i + 1 }, from.id, at, action);
      found.set(kind, next.branches.at(-1)!);
    } catch {
      // It is not legal there, or names something that does not exist.
    }
  }
  return [...found.values()];
}

/** Before an engine had its actions' schema, a scenario loaded it. */
async function actionsOf(scenario: Engine.AnyScenario): Promise<v.GenericSchema> {
  const loaded = scenario as unknown as { actionSchema?: () => Promise<v.GenericSchema> };
  return (await loaded.actionSchema?.()) ?? scenario.engine.actions;
}

/** Runs with configurations that a reader can make: those of the engine's other scenarios. */
function remakes(
  { engine, timeline }: Code,
  scenario: Engine.AnyScenario,
  siblings: readonly Engine.AnyScenario[],
): readonly Timelines.Branch[] {
  const schema = scenario.configSchema;
  if (!schema) return [];
  return siblings
    .filter((other) => other.engine === scenario.engine && !other.load)
    .filter(({ config }) => v.safeParse(schema, config).success)
    .slice(0, 3)
    .map(
      ({ config }) => timeline.openTimeline(engine.withCustomConfig(scenario, config)).branches[0]!,
    );
}
