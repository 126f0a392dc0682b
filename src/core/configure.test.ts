import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { changeConfig } from './configure.ts';
import type { AnyScenario } from './engine.ts';
import { playAction } from './line-of-play.ts';
import { createLinkParameters, encodeRun, openLink } from './link.ts';
import { jugsScenario } from './testing/jugs.ts';
import { selectConfig } from './testing/select-config.ts';
import {
  type BranchSelection,
  createMainRun,
  forkBranch,
  getBranch,
  openTimeline,
} from './timeline.ts';

const FILL = { do: 'fill', jug: 'large' };

describe('the run of another configuration', () => {
  type Config = { readonly forbidden: number | null };
  const scenario: AnyScenario = {
    ...jugsScenario,
    engine: {
      ...jugsScenario.engine,
      legacyConfigActions: {
        forbid: (_: Config, { units }: { units: number }) => ({ forbidden: units }),
      },
    },
    configSchema: v.strictObject({ forbidden: v.nullable(v.pipe(v.number(), v.maxValue(5))) }),
    describeSettings: ({ forbidden }: Config) => [
      forbidden ? `Never ${forbidden} units` : 'Any number',
    ],
  };
  const main = openTimeline(scenario);

  test('is added once beside the main line, and is the parent of its what-ifs', async () => {
    const { timeline, branch } = selectConfig(main, { forbidden: 4 });
    expect(getBranch(timeline, branch)).toMatchObject({ parent: null, title: 'Never 4 units' });
    expect(timeline.branches[0]).toBe(main.branches[0]);
    expect(selectConfig(timeline, { forbidden: 4 })).toMatchObject({ timeline, branch });
    expect(selectConfig(timeline, { forbidden: null })).toMatchObject({ timeline, branch: 0 });
    const forked = forkBranch(timeline, branch, 3, FILL);
    const { run } = forked.branches.at(-1)!;
    expect(run).toMatchObject({ config: { forbidden: 4 }, deviations: [{ at: 3, action: FILL }] });
    const link = createLinkParameters(forked.branches.at(-1)!, 4, scenario.seed);
    const opened = await openLink(scenario, link);
    expect(opened).toMatchObject({ frame: 4, notice: null });
    expect(forked.branches).toMatchObject(opened.timeline.branches);
  });

  test('that has a name of its own takes the place of the main line in a link', async () => {
    const { timeline, branch } = selectConfig(main, { forbidden: 4 });
    const link = createLinkParameters(getBranch(timeline, branch), 2, scenario.seed);
    const named = {
      ...scenario,
      describeConfig: () => ({ title: 'Yours', summary: 'Your own rule.' }),
    };
    const opened = await openLink(named, link);
    expect(opened.timeline).toMatchObject({ scenario: { title: 'Yours' }, nextId: 1 });
  });

  describe('in a link of a release in which an action began it', () => {
    const forbid = (units: number) => ({ type: 'forbid', units });
    const open = (f: string, units = 4) => {
      const deviations = [
        { at: 2, action: FILL },
        { at: 20, action: forbid(1) },
        { at: 30, action: forbid(units) },
        { at: 33, action: FILL },
      ];
      const a = encodeRun({ ...createMainRun(scenario), deviations });
      return openLink(scenario, new URLSearchParams({ a, f }));
    };
    const getRun = ({ timeline, branch }: Awaited<ReturnType<typeof open>>) =>
      getBranch(timeline, branch).run;

    test.each([
      ['34', 3, { config: { forbidden: 4 }, deviations: [{ at: 2, action: FILL }] }],
      ['31', 0, { config: { forbidden: 4 }, deviations: [{ at: 2, action: FILL }] }],
      ['30', 9, { config: { forbidden: 1 }, deviations: [] }],
      ['20', 20, { deviations: [{ at: 2, action: FILL }] }],
    ])('frame %s is frame %i of its configuration', async (f, frame, run) => {
      const opened = await open(f);
      expect(opened).toMatchObject({ frame, notice: null });
      expect(getRun(opened)).toEqual({ scenario: scenario.id, seed: scenario.seed, ...run });
    });
    test('a label is the first frame of the whole run that has it', async () => {
      const opened = await open('first-pour');
      expect(getRun(opened).config).toBeUndefined();
      expect(opened.frame).toBeLessThan(20);
    });
    test('a configuration that the scenario does not take is refused', async () => {
      expect((await open('34', 6)).notice).toContain('its configuration is not one of this figure');
    });
  });
});

describe('a run whose actions a later run continues', () => {
  const EMPTY = { do: 'empty', jug: 'large' };
  const act = ({ timeline, branch }: BranchSelection, at: number, action: unknown) =>
    playAction(timeline, branch, at, action);
  const paint = ({ timeline, branch }: BranchSelection, colour: string, frame: number) =>
    changeConfig(timeline, { branch, frame, config: { ...jugsScenario.config, colour } });
  const start = { timeline: openTimeline(jugsScenario), branch: 0 };
  const red = act(act(paint(start, 'red', 0), 0, FILL), 1, EMPTY);

  /** Continues the red run in green, changes to blue, and returns whether the red run is open. */
  function keepsRed({ timeline }: BranchSelection): boolean {
    const green = act(paint({ timeline, branch: red.branch }, 'green', 2), 2, FILL);
    return paint(green, 'blue', 3).timeline.branches.some(({ id }) => id === red.branch);
  }

  test('is closed at the next change of setting', () => {
    expect(keepsRed(red)).toBe(false);
  });
  test('stays if another run was forked from it', () => {
    expect(keepsRed(act(red, 1, { do: 'pour', jug: 'large' }))).toBe(true);
  });
  test('stays if another run repeats it', () => {
    expect(keepsRed(paint(red, 'grey', 2))).toBe(true);
  });
});
