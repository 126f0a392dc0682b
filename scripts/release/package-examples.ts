import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { topics } from '#catalog/topics.ts';

// Code that `package.test.ts` compiles against the packed tarball.

interface Example {
  readonly name: string;
  readonly code: string;
  /** Content of the `text` block that follows the code; empty if there is none. */
  readonly output: string;
}

/** Lists the `ts` blocks of a Markdown file. Throws if it has none. */
export function listExamples(path: string): readonly Example[] {
  const text = readFileSync(path, 'utf8');
  const blocks = [...text.matchAll(/^```ts\n(.*?)^```\n(?:\n```text\n(.*?)^```)?/gms)];
  if (blocks.length === 0) throw new Error(`${path} has no example.`);
  return blocks.map(([, code, output = ''], i) => ({
    name: `${basename(path, '.md')}-${i + 1}`,
    code: code!,
    output,
  }));
}

const ids = topics.flatMap((topic) => topic.scenarios.map(({ id }) => `${topic.id}/${id}`));

/** Code that is only compiled. Each `@ts-expect-error` line follows a valid line of its kind. */
export const TYPE_CHECKS = `
import { computeFrames, createMainRun, forkBranch, getBranch, getScenario, loadConfig, openLink, openTimeline, takeAction } from 'lockstep';
import type { ActionOf, ConfigOf, EventOf, ScenarioById, ScenarioId, StateOf, Timeline } from 'lockstep';
import { LockstepFigure } from 'lockstep/element';
import * as lsm from 'lockstep/lsm';
import * as nat from 'lockstep/nat';
import * as paxos from 'lockstep/paxos';
import lockstep from 'lockstep/reveal';

const figure: LockstepFigure = document.createElement('lockstep-figure');
figure.step(2);
lockstep({ site: 'https://lockstep.example' }).id.toUpperCase();

const ids: readonly ScenarioId[] = ${JSON.stringify(ids)};
type IsVague<T> = unknown extends T ? true : [T] extends [never] ? true : false;
type Parts<Id extends ScenarioId, S extends ScenarioById<Id> = ScenarioById<Id>> =
  IsVague<StateOf<S>> | IsVague<ActionOf<S>> | IsVague<ConfigOf<S>> | IsVague<EventOf<S>>;
type VagueId = { [Id in ScenarioId]: true extends Parts<Id> ? Id : never }[ScenarioId];
const noScenarioHasAny: never = null as unknown as VagueId;

${[
  ['paxos/duel', 'crashed', "{ type: 'crash', member: 1 }"],
  ['raft/new-cluster', 'hosts', "{ type: 'timeout', server: 0 }"],
  ['pieces/gossip', 'history', "{ type: 'compare', round: 3 }"],
]
  .map(
    ([id, field, action]) => `{
  const scenario = await loadConfig(getScenario('${id}'));
  // @ts-expect-error
  getScenario('${id}x');
  const { timeline } = takeAction(openTimeline(scenario), 0, 0, ${action});
  // @ts-expect-error
  takeAction(timeline, 0, 0, { type: 'nonsense' });
  // @ts-expect-error
  forkBranch(timeline, 0, 0, ${action!.replace(/\d/, "'one'")});
  const run = createMainRun(scenario);
  computeFrames(scenario, { ...run, deviations: [{ at: 0, action: ${action} }] });
  // @ts-expect-error
  computeFrames(scenario, { ...run, deviations: [{ at: 0, action: { type: 'nonsense' } }] });
  const opened = await openLink(scenario, new URLSearchParams());
  const { state } = getBranch(opened.timeline, 0).frames[0];
  state.${field};
  // @ts-expect-error
  state.nonsense;
  const untyped: Timeline = timeline;
}`,
  )
  .join('\n')}

lsm.run({ scenario: 'uniform' }).amplification.write;
// @ts-expect-error
lsm.run({ scenario: 'real-store' });
nat.connect({ a: 'linux', b: 'pfsense', aCgn: true, aCgnPorts: 'random' }).path;
// @ts-expect-error
nat.connect({ a: 'linux', b: 'nonsense' });
nat.discover({ kind: 'linux', test: 'classic' }).verdict;
// @ts-expect-error
nat.discover({ kind: 'linux', test: 'classic' }).nonsense;
paxos.play('ask 0').won[0].toUpperCase();
// @ts-expect-error
paxos.play('ask 0').nonsense;
`;
