import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import type { RoundsData } from '../engine/protocols/majority-rounds.ts';
import { getRunAnalysis, getStateValency } from '../engine/run/analysis-queries.ts';
import { flpEngine } from '../engine/run/engine.ts';
import { findNode } from '../engine/run/graph-position.ts';
import type { FlpFrame, FlpState } from '../engine/run/types.ts';
import { scenarios } from '../scenarios/index.ts';
import { hasFewMessages, listProcesses } from './configuration/configuration-view.ts';
import { createNeighbourhood } from './graph/neighbourhood.ts';
import { previewNode } from './graph/reach.ts';
import { createWholeGraph } from './graph/whole-graph.ts';
import { createAxes, WIDTH } from './lanes/lane-axes.ts';
import { type LaneNote, layOutNotes } from './lanes/lane-notes.ts';
import { listArrows } from './lanes/lanes-scene.ts';
import { createLanesView } from './lanes/lanes-view.ts';

const LAYOUTS = ['wide', 'narrow'] as const;
const ACTION_COUNT = 200;

function playPrepared(id: string): readonly FlpFrame[] {
  const scenario = scenarios.find((each) => each.id === id)!;
  return computeFrames(scenario, createMainRun(scenario));
}

/** Yields each prefix of the prepared run, and then the run after each random legal action. */
function* listRuns(id: string, maxLength: number): Generator<readonly FlpFrame[]> {
  const prepared = playPrepared(id);
  for (const { index } of prepared) yield prepared.slice(0, index + 1);
  const draw = createDraw(id.length);
  let run = prepared.slice(0, 1);
  for (let count = 0; count < ACTION_COUNT;) {
    const last = run.at(-1)!;
    const legal = flpEngine
      .enabled(last.state)
      .filter((action) => flpEngine.refusalReason(last.state, action) === null);
    if (legal.length === 0 || last.index === maxLength) {
      run = prepared.slice(0, 1);
      continue;
    }
    const action = legal[draw(legal.length)]!;
    // Otherwise nearly every run would begin with a crash.
    if (action.type === 'stop' && draw(maxLength) > 3) continue;
    run = [...run, { ...last, ...flpEngine.step(last.state, action), action, index: run.length }];
    count += 1;
    yield run;
  }
}

function expectEngineValue({ kind, p, lines }: LaneNote, state: FlpState): void {
  const { data, output } = state.localStates[p]!;
  const { x, proposal } = data as RoundsData;
  const facts = {
    value: [state.history?.message?.at(-1)],
    state: [`estimate ${x}`, `proposed ${proposal ?? '⊥'}`],
    effect: [
      `estimate ${x}`,
      `reports ${x}`,
      `proposes ${proposal ?? '⊥'}`,
      `decides ${output}`,
      `default ${x}`,
      'stores it',
    ],
  };
  expect(facts[kind]).toContain(kind === 'state' ? lines.join(' ') : lines.at(-1));
}

test.each(['fair-cycle', 'autopilot', 'hatch-coin', 'livelock'])(
  'the lanes of %s draw what the caption names, with the values of the engine',
  (id) => {
    for (const run of listRuns(id, ACTION_COUNT)) {
      const caption = flpEngine.caption(run.at(-1)!.state, run.at(-1)!.events);
      const receipt = /^p(\d).* receives “?\w+ (.)”? from p(\d)/.exec(caption);
      const result = /(proposes|decides|(?<=with )estimate) [01⊥]/.exec(caption);
      const view = createLanesView(run);
      for (const layout of LAYOUTS) {
        const axes = createAxes(view, layout);
        const notes = layOutNotes(view, axes);
        for (const note of notes)
          expectEngineValue(note, run.find(({ state }) => state.steps === note.step)!.state);
        expect(
          notes.filter(({ x, y }) => !(x > 0 && x < WIDTH && y > 0 && y < axes.height)),
        ).toEqual([]);
        const texts = notes.filter(({ step }) => step === view.now).flatMap(({ lines }) => lines);
        if (result)
          expect(texts.map((text) => text.replace('default', 'estimate'))).toContain(result[0]);
        if (!receipt) continue;
        const [, receiver, value, sender] = receipt;
        const { from, to } = listArrows(view, axes).find(({ step }) => step === view.now)!;
        const across = layout === 'wide' ? 'y' : 'x';
        const lanes = [sender, receiver].map((p) => axes.locate(0, Number(p))[across]);
        expect([from[across], to[across]]).toEqual(lanes);
        expect(texts).toContain(value);
      }
    }
  },
  30_000,
);

test.each(LAYOUTS)('the %s cycle has its estimates at both edges, and every reason', (layout) => {
  const view = createLanesView(playPrepared('fair-cycle').slice(0, 13));
  const notes = layOutNotes(view, createAxes(view, layout)).toSorted((a, b) => a.step - b.step);
  const read = (p: number): readonly string[] =>
    notes
      .filter((note) => note.p === p && note.kind !== 'value')
      .map(({ lines }) => lines.join(' '));
  expect([0, 1, 2].map(read)).toEqual([
    ['estimate 0', '0 ≠ 1, so proposes ⊥', '⊥ and 0, so estimate 0', 'estimate 0'],
    ['estimate 0', '0 = 0, so proposes 0', '0 and ⊥, so estimate 0', 'estimate 0'],
    ['estimate 1', '1 ≠ 0, so proposes ⊥', '⊥ and ⊥, so default 1', 'estimate 1'],
  ]);
  expect(notes.filter(({ kind }) => kind === 'value')).toHaveLength(6);
});

test.each(['all-wait', 'false-suspicion'])('the graph and cards of %s agree with the run', (id) => {
  // These protocols finish within a few steps, so the actions are spread over several runs.
  for (const run of listRuns(id, 16)) {
    const { state, events } = run.at(-1)!;
    const analysis = getRunAnalysis(state);
    const cards = listProcesses({ state, events });
    const actor = /^p(\d)/.exec(flpEngine.caption(state, events));
    if (actor)
      expect(cards[Number(actor[1])]).toMatchObject({
        [events[0]!.kind === 'stop' ? 'hasCrashed' : 'isActive']: true,
      });
    expect(cards.map(({ output }) => output)).toEqual(
      state.localStates.map(({ output }) => output),
    );
    expect(cards.flatMap(({ messages }) => messages)).toHaveLength(state.buffer.length);
    const view = (hasFewMessages(state) ? createWholeGraph : createNeighbourhood)(run, analysis);
    expect(view.current.valency).toBe(getStateValency(analysis, state));
    for (const { action, valency } of view.next)
      expect(valency).toBe(getStateValency(analysis, flpEngine.step(state, action).state));
    if (hasFewMessages(state)) continue;
    expect(view.edges).toHaveLength(view.notes.length);
    for (const [i, { from, to }] of view.edges.entries())
      if (from.y !== to.y) expect(view.notes[i]!.y).toBeCloseTo((from.y + to.y) / 2);
  }
});

test.each([3, 4])(
  'at frame %i, a preview reaches exactly the decisions of its valency',
  (index) => {
    const run = playPrepared('all-wait').slice(0, index + 1);
    const analysis = getRunAnalysis(run[0]!.state);
    const { nodes } = createWholeGraph(run, analysis);
    const previews = nodes.map((_, node) => previewNode(run, analysis, node)!);
    for (const [node, { from, schedule, reachable }] of previews.entries()) {
      const end = schedule.reduce(
        (state, action) => flpEngine.step(state, action).state,
        run[from]!.state,
      );
      expect([findNode(analysis, end), end.stopped]).toEqual([node, run[index]!.state.stopped]);
      const outputs = [...reachable].flatMap((id) =>
        previews[Number(id)]!.state.localStates.map(({ output }) => output),
      );
      const { valency } = nodes[node]!;
      expect(outputs.includes(0)).toBe(valency === 'zero' || valency === 'bivalent');
      expect(outputs.includes(1)).toBe(valency === 'one' || valency === 'bivalent');
    }
  },
);

test('Paxos names its limit on ballots once the last proposer has crashed', () => {
  for (const { state, events } of playPrepared('paxos-duel'))
    expect(flpEngine.caption(state, events).includes('2 ballots')).toBe(state.stopped[1]);
});
