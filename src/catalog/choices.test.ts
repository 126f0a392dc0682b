import { expect, test } from 'vitest';
import { loadConfig, withCustomConfig } from '#core/engine.ts';
import { createLinkParameters, openLink } from '#core/link.ts';
import { findLinkObstacle } from '#core/link-check.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { createMainRun, getBranch } from '#core/timeline.ts';
import { readText } from '#paste/read-text.ts';
import { Player } from '#player/player.svelte.ts';
import type { FigureSpec } from '#player/stage.ts';
import { findFigure } from './figures.ts';
import { type Control, OperatedFigure } from './testing/operated-figure.ts';
import { TEXT_KINDS } from './text-kinds.ts';
import { topics } from './topics.ts';

/** Every choice in a figure's controls, and every sample in its fields, gives a run that a link reopens. */

const copyPlayer = ({ timeline, position }: Player): Player =>
  new Player({ scenario: timeline.scenario, opened: { ...position, notice: null } });

async function expectLinkToReopen(spec: FigureSpec, player: Player, start: Player): Promise<void> {
  const { branch, index, scenario } = player;
  expect(findLinkObstacle(branch.run, spec.scenarios)).toBeNull();
  const preset = await loadConfig(spec.scenarios.find(({ id }) => id === scenario.id)!);
  const link = createLinkParameters(branch, index, scenario.seed);
  const base = start.timeline;
  const isReusable = base.scenario === preset && base.branches.length === 1;
  const opened = await openLink(preset, link, isReusable ? { base } : {});
  expect(opened.notice).toBeNull();
  const { frames } = getBranch(opened.timeline, opened.branch);
  for (const at of [index, player.last])
    expect(player.describe(frames[at]!)).toBe(player.describeFrame(at));
}

/** Chooses a value in the control with the index `at`, in a copy of the player. */
async function expectChoiceToWork(
  spec: FigureSpec,
  start: Player,
  at: number,
  value: unknown,
): Promise<void> {
  const player = copyPlayer(start);
  const figure = new OperatedFigure(spec, player);
  const { controls } = await figure.listInputs();
  const control = controls[at]!;
  const hasChanged = await figure.operate(() => control.onchange(value));
  // Other controls change the drawing or a form, or show why they are refused.
  if (!hasChanged) return;
  await expectLinkToReopen(spec, player, start);
  const hasLabel = ({ label }: Control): boolean => label === control.label;
  const before = controls.filter(hasLabel);
  const after = (await figure.listInputs()).controls.filter(hasLabel);
  if (control.value !== undefined && after.length === before.length)
    expect(after[before.indexOf(control)]!.value, 'shown value').toEqual(value);
}

/** Menus that write into a text field or start a job, which needs a browser. */
const BROWSER_MENUS = [
  'Your language',
  'Known programs',
  'Add a call',
  'An example',
  'Or simulate a disk',
];

/** Tries each single choice at the player's frame, and describes those that fail. */
async function listFailingChoices(spec: FigureSpec, start: Player): Promise<readonly string[]> {
  const { controls } = await new OperatedFigure(spec, start).listInputs();
  const failures: string[] = [];
  for (const [at, { label, options, value: current, disabled }] of controls.entries()) {
    for (const [value, text] of options) {
      if (disabled || value === current || BROWSER_MENUS.includes(label)) continue;
      await expectChoiceToWork(spec, start, at, value).catch((error: Error) => {
        failures.push(`${label}: ${text}, at frame ${start.index}: ${error.message}`);
      });
    }
  }
  return failures;
}

/** Each preset in each of its figures, as `topic/figure/scenario`. */
const PRESETS = topics.flatMap(({ id: topic, scenarios }) =>
  scenarios.flatMap(({ id, figures }) => figures.map((figure) => `${topic}/${figure}/${id}`)),
);

async function openPreset(name: string): Promise<{ spec: FigureSpec; start: Player }> {
  const { spec, scenario, scenarios } = await findFigure(
    ...(name.split('/') as [string, string, string]),
  );
  return {
    spec: { ...spec, scenarios },
    start: new Player({ scenario: await loadConfig(scenario) }),
  };
}

/** Presets whose course depends on a setting, or whose settings depend on each other. */
const SAMPLE = [
  'lsm/Growth/cut-back',
  'nat/Network/router-restarts',
  'overload/Yours/your-service',
  'isolation/Simulator/write-skew',
  'pieces/iops-throughput/iops-throughput-nvme',
  'pieces/iops-throughput/iops-throughput-sequential',
];

test.each(THOROUGH ? PRESETS : SAMPLE)('each choice works in %s', async (name) => {
  const { spec, start } = await openPreset(name);
  for (const frame of new Set([0, start.scenario.poster])) {
    start.goto(frame);
    expect.soft(await listFailingChoices(spec, start)).toEqual([]);
  }
});

/** A preset for each paste field, except that of the LSM operations, whose runs have no link. */
const WITH_FIELD = [
  'lsm/Waits/waits',
  'nat/Yours/home-and-phone',
  'once/Yours/your-handler',
  'overload/Yours/your-service',
  'paxos/Simulator/empty-board',
  'plug/Yours/your-save',
  'raft/Board/is-it-safe',
  'raft/Cluster/your-cluster',
];

test.each(WITH_FIELD)('each sample text survives its link in %s', async (name) => {
  const { spec, start } = await openPreset(name);
  const { fields } = await new OperatedFigure(spec, start).listInputs({ opensMore: true });
  const { example, loadGrammar } = fields[0]!;
  const grammar = await loadGrammar();
  const runs: Player[] = [];
  const kinds = TEXT_KINDS.filter(({ topic, figure }) => name.startsWith(`${topic}/${figure}/`));
  const samples = [
    ...grammar.samples.map(({ text }) => text),
    ...kinds.map(({ sample }) => sample),
  ];
  for (const text of example ? [example, ...samples] : samples) {
    const { answer } = await readText(text, grammar);
    if (!answer.visualization) continue;
    const player = copyPlayer(start);
    const figure = new OperatedFigure(spec, player);
    const [field] = (await figure.listInputs({ opensMore: true })).fields;
    if (await figure.operate(() => field!.onanswer(answer))) runs.push(player);
    await expectLinkToReopen(spec, player, start);
  }
  expect(runs.length).toBeGreaterThan(0);
  // A typed game consists of actions, which each setting has to repeat.
  if (example) expect(await listFailingChoices(spec, runs[0]!)).toEqual([]);
});

test.each(TEXT_KINDS)('the figure for the sample of $id on /yours/ has a link', async (kind) => {
  const { visualization } = (await readText(kind.sample, await kind.loadGrammar())).answer;
  const { scenario: id, config, deviations = [] } = visualization!;
  const { scenarios } = topics.find((topic) => topic.id === kind.topic)!;
  const preset = await loadConfig(scenarios.find((each) => each.id === id)!);
  const scenario = config === preset.config ? preset : withCustomConfig(preset, config);
  const run = { ...createMainRun(scenario), deviations };
  expect(findLinkObstacle(run, scenarios)).toBeNull();
  expect((await roundTripRun(preset, run)).config).toEqual(run.config);
});
