import * as v from 'valibot';
import type * as Engine from '#core/engine.ts';
import type * as Link from '#core/link.ts';
import { importFile } from '#core/testing/import-file.ts';
import type * as Timelines from '#core/timeline.ts';
import type { Topic } from '#core/topic.ts';
import { projectFrame } from '../facts/index.ts';
import type { Facts } from '../facts/projection.ts';
import type { Item } from '../records.ts';
import { collectValues, createDraw, type Draw, sampleValue } from './sample.ts';
import { listStageActions } from './stage-actions.ts';

/** A link as a release wrote it, and what that release showed there. Its key is `topic/scenario`. */
export interface RecordedLink {
  /** Query string of the link. */
  readonly link: string;
  /** Shape of each deviation's action (`getActionShape`). */
  readonly changes: readonly string[];
  /** Index of the linked frame, number of frames, and type of the frame's action. */
  readonly frame: number;
  readonly frames: number;
  readonly action: string | null;
  /** Facts of that frame, and of the last one where the run was changed. */
  readonly shows: Facts;
  readonly ends?: Facts;
}

/** Core modules, imported from the release's checkout. */
interface ReleaseModules {
  readonly engine: typeof Engine;
  readonly link: typeof Link;
  readonly timeline: typeof Timelines;
}

/** Actions that are tried in a scenario to find one of each kind. */
const TRIES = 400;
/** Runs with a second change, at most, in one scenario. */
const MAX_PAIRS = 6;

/** The type of an action, and the names of its lists that are not empty: `edit remove`. */
const getActionShape = (action: unknown): string =>
  [
    getActionType(action),
    ...Object.entries(action ?? {}).flatMap(([name, value]) =>
      Array.isArray(value) && value.length > 0 ? [name] : [],
    ),
  ].join(' ');

const getActionType = (action: unknown): string =>
  (action as { readonly type?: string } | null)?.type ?? (action ? 'press' : 'none');

export async function record(checkout: string): Promise<readonly Item<RecordedLink>[]> {
  const load = (path: string) => importFile(checkout, path);
  const { topics }: { topics: readonly Topic[] } = await load('src/catalog/topics.ts');
  const code: ReleaseModules = {
    engine: await load('src/core/engine.ts'),
    link: await load('src/core/link.ts'),
    timeline: await load('src/core/timeline.ts'),
  };
  const here = process.cwd();
  // A scenario may read a file of the site by a relative path.
  process.chdir(checkout);
  const items: Item<RecordedLink>[] = [];
  for (const { id, scenarios } of topics) {
    for (const scenario of scenarios) {
      const links = await recordScenario(code, id, scenario, scenarios).catch((cause: Error) => {
        throw new Error(`The links of ${id}/${scenario.id} cannot be recorded.`, { cause });
      });
      for (const link of links) items.push([`${id}/${scenario.id}`, link]);
    }
  }
  process.chdir(here);
  return items;
}

async function recordScenario(
  code: ReleaseModules,
  topic: string,
  definition: Engine.AnyScenario,
  siblings: readonly Engine.AnyScenario[],
): Promise<RecordedLink[]> {
  const scenario = await code.engine.loadConfig(definition);
  const main = code.timeline.openTimeline(scenario);
  const plain = main.branches[0]!;
  const last = plain.frames.length - 1;
  const labelled = Object.values(code.timeline.labelFrames(scenario, plain.frames));
  const frames = new Set([...labelled.slice(0, 2), Math.floor(last / 2), last]);
  const links = [...frames].map((frame) => recordLink(code, topic, scenario, plain, frame));
  const draw = createDraw(1 + links.length + last);
  const branches = [
    ...(await sampleWhatIfs(code, topic, scenario, main, draw)),
    ...(await sampleCustomConfigs(code, scenario, siblings)),
  ];
  for (const [i, branch] of branches.entries()) {
    const at = branch.run.deviations.at(-1)?.at ?? branch.frames.length - 2;
    const end = branch.frames.length - 1;
    // Links to the frame after the deviation, or every third time to a later one.
    const frame = i % 3 === 2 ? Math.min(end, at + 1 + draw(end - at)) : at + 1;
    links.push(recordLink(code, topic, scenario, branch, frame));
  }
  return links.filter(({ link }) => link.length <= code.link.MAX_RUN_TEXT);
}

function recordLink(
  { link }: ReleaseModules,
  topic: string,
  scenario: Engine.AnyScenario,
  branch: Timelines.Branch,
  index: number,
): RecordedLink {
  const frame = branch.frames[index]!;
  const end = branch.frames.at(-1)!;
  return {
    link: String(link.createLinkParameters(branch, index, scenario.seed)),
    changes: branch.run.deviations.map(({ action }) => getActionShape(action)),
    frame: index,
    frames: branch.frames.length,
    action: frame.action && getActionType(frame.action),
    shows: projectFrame(topic, scenario, frame),
    ...(end !== frame && branch.parent !== null && { ends: projectFrame(topic, scenario, end) }),
  };
}

/** Runs with one change of each kind of action, and some with a second change after the first. */
async function sampleWhatIfs(
  { timeline }: ReleaseModules,
  topic: string,
  scenario: Engine.AnyScenario,
  main: Timelines.Timeline,
  draw: Draw,
): Promise<readonly Timelines.Branch[]> {
  const { engine } = scenario;
  const schema = engine.actions;
  const branches = new Map<string, Timelines.Branch>();
  for (let i = 0; i < TRIES; i++) {
    const earlier = [...branches.values()];
    const pairs = earlier.filter(({ run }) => run.deviations.length > 1).length;
    const grows = i % 4 === 3 && earlier.length > 0 && pairs < MAX_PAIRS;
    const parent = grows ? earlier[draw(earlier.length)]! : null;
    const base = parent ? { ...main, branches: [main.branches[0]!, parent] } : main;
    const from = parent ?? main.branches[0]!;
    const first = parent ? parent.forkAt + 1 : 0;
    const at = first + draw(from.frames.length - first);
    const { state } = from.frames[at]!;
    const menu = [...engine.enabled(state), ...listStageActions(topic, state)];
    const action =
      i % 2 === 0 && menu.length > 0
        ? menu[draw(menu.length)]
        : sampleValue(schema, collectValues(state), draw);
    const kind = `${parent ? `${getActionShape(parent.run.deviations[0]!.action)}, then ` : ''}${getActionShape(action)}`;
    if (branches.has(kind) || !v.safeParse(schema, action).success) continue;
    try {
      const next = timeline.forkBranch({ ...base, nextId: i + 1 }, from.id, at, action);
      branches.set(kind, next.branches.at(-1)!);
    } catch {
      // The action is illegal there, or refers to something that does not exist.
    }
  }
  return [...branches.values()];
}

/**
 * Runs with configurations that a reader can make: those of the engine's other scenarios. Each is
 * opened from its link, so that the record holds what the link shows.
 */
async function sampleCustomConfigs(
  { engine, link, timeline }: ReleaseModules,
  scenario: Engine.AnyScenario,
  siblings: readonly Engine.AnyScenario[],
): Promise<readonly Timelines.Branch[]> {
  const schema = scenario.configSchema;
  if (!schema) return [];
  const open = async ({ config }: Engine.AnyScenario): Promise<Timelines.Branch> => {
    // The schema may complete a configuration with what the scenario's script needs.
    const completed = engine.withCustomConfig(scenario, v.parse(schema, config));
    const branch = timeline.openTimeline(completed).branches[0]!;
    const custom = { ...branch, run: { ...branch.run, config } };
    const opened = await link.openLink(
      scenario,
      link.createLinkParameters(custom, 0, scenario.seed),
    );
    if (opened.notice) throw new Error(opened.notice);
    return timeline.getBranch(opened.timeline, opened.branch);
  };
  const others = siblings
    .filter((other) => other.engine === scenario.engine && !other.load)
    .filter(({ config }) => v.safeParse(schema, config).success);
  const opened = others.slice(0, 3).map((other) =>
    open(other).catch((error: unknown) => {
      // The scenario's script does not fit that configuration, so no link has both.
      if (error instanceof engine.IllegalAction) return [];
      throw error;
    }),
  );
  return (await Promise.all(opened)).flat();
}
