import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import {
  describeSteps,
  listMissed,
  listPresetRuns,
  playRandomly,
  type ReadStep,
  readRun,
} from '#player/views/testing/algorithm.ts';
import { gameEngine as engine } from '../../engine/game/engine.ts';
import { getNaming } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { listBrokenRules, withBrokenRules } from '../../engine/spec/broken-rules.ts';
import { createModelConfig } from '../../engine/spec/model-config.ts';
import { BROKEN_RULES, type BrokenRule } from '../../engine/spec/types.ts';
import { gameScenarios } from '../../scenarios/game.ts';
import { runScenario } from '../testing/frames.ts';
import source from './source.ts';

type Step = ReadStep<typeof engine>;

function playGame(rules: readonly BrokenRule[], seed: number, isForcing = false) {
  const draw = createDraw(seed);
  const board = withBrokenRules(createModelConfig({ acceptors: 3, values: 2, ballots: 4 }), rules);
  const replies = seed % 2 === 0 ? 'posted' : 'at-once';
  const start = engine.init({ board, replies, leaders: 2, deliversInOrder: true }, 0);
  return playRandomly(engine, start, 250, ({ network }) => {
    const [ballot, member, value] = [draw(4), draw(3), draw(2)];
    const pick = (messages: typeof network) => {
      const { kind, ballot, member, value } = messages[draw(messages.length || 1)] ?? {};
      return kind && { kind, ballot, member, value };
    };
    const [pending, sent] = [pick(network.filter(({ inFlight }) => inFlight > 0)), pick(network)];
    const moves = [
      { type: 'propose', ballot, value },
      { type: 'promise', ballot, member },
      { type: 'vote', ballot, member, value },
    ];
    const actions = [
      ...Array(8).fill(pending && { type: 'deliver', ...pending }),
      ...Array(3).fill(moves[0]),
      // Ballots start in turn, so that the lower ones get far enough to choose a value.
      ballot * (seed % 3) * 4 <= network.length ? { type: 'ask', ballot } : undefined,
      sent && { type: draw(4) > 0 ? 'duplicate' : 'drop', ...sent },
      { type: draw(2) > 0 ? 'crash' : 'prune', member },
      ...['kept', 'lost'].map((memory) => ({ type: 'restart', member, memory })),
      isForcing ? { type: 'anyway', move: moves[draw(3)] } : undefined,
    ];
    return actions[draw(actions.length)];
  });
}

const seeds = range(scaleRuns(120));
const RULE_SETS: readonly (readonly BrokenRule[])[] = [
  [],
  ...BROKEN_RULES.map((rule) => [rule]),
  ['break-promise', 'lower-overwrites'],
  ['omit-votes', 'count-twice', 'amnesia', 'equivocate'],
];
const steps = [
  ...gameScenarios.flatMap((preset) => listPresetRuns(source, preset as never)),
  ...RULE_SETS.flatMap((rules) => seeds.map((seed) => playGame(rules, seed))),
  ...seeds.map((seed) => playGame([], seed, true)),
].flatMap((frames) => readRun<typeof engine>(source, frames as never));

const getEvent = ({ frame }: Step) => frame.events[0]!;
const listFaults = (isFaulty: (step: Step) => unknown) => describeSteps(steps.filter(isFaulty));

describe('on all presets and random games, with each rule off too', () => {
  test('a step marks a line exactly if a node runs the protocol', () => {
    const protocol = ['ask', 'promise', 'propose', 'vote', 'hear', 'ignore'];
    const faults = listFaults((step) => {
      const { kind, message } = getEvent(step);
      // Without phase 1 no line reads a promise, and without a disk no line restores the state.
      if (message === '1b' && step.struck.includes('wait')) return step.ran.length > 0;
      if (kind === 'restart') return step.ran.includes('disk') === step.struck.includes('disk');
      return protocol.includes(kind) !== step.ran.length > 0;
    });
    expect(faults).toEqual([]);
  });

  test('no struck line runs', () => {
    expect(listFaults(({ ran, struck }) => ran.some((id) => struck.includes(id)))).toEqual([]);
  });

  test('each line runs somewhere, and each rule is missed somewhere', () => {
    const [ran, missed] = [
      new Set(steps.flatMap(({ ran }) => ran)),
      new Set(steps.flatMap(listMissed)),
    ];
    const statements = source.lines.filter(({ id, depth }) => depth > 0 && !id.endsWith('-state'));
    expect(statements.filter(({ id }) => !ran.has(id))).toEqual([]);
    const switches = source.lines.filter((line) => 'rule' in line);
    expect(switches.map(({ rule }) => rule).toSorted()).toEqual(BROKEN_RULES.toSorted());
    expect(switches.filter(({ id }) => !missed.has(id))).toEqual([]);
  });

  test('a struck line would have acted exactly if correct Paxos takes the step differently', () => {
    const project = ({ spec: { board: _, ...variables } }: GameState) => JSON.stringify(variables);
    const faults = listFaults((step) => {
      const { before, frame } = step;
      const { kind, against, message } = getEvent(step);
      if (listBrokenRules(before.config.board).length !== 1 || against) return false;
      // A promise that is counted twice changes no variable of the specification.
      if (kind === 'ignore' && message === '1b') return false;
      const board = withBrokenRules(before.config.board, []);
      const correct = {
        ...before,
        config: { ...before.config, board },
        spec: { ...before.spec, board },
      };
      const action =
        frame.action!.type === 'restart'
          ? { ...frame.action!, memory: 'kept' as const }
          : frame.action!;
      const differs =
        engine.refusalReason(correct, action) !== null ||
        project(engine.step(correct, action).state) !== project(frame.state);
      return differs !== listMissed(step).length > 0;
    });
    expect(faults).toEqual([]);
  });

  test('the values are those of the acceptor, and a variable changes only if its line runs', () => {
    const faults = listFaults((step) => {
      const { kind, member } = getEvent(step);
      if (kind !== 'promise' && kind !== 'vote' && kind !== 'ignore') return false;
      const { ballot, value } = getNaming(step.frame.state);
      const [old, now] = [step.before.spec, step.frame.state.spec].map((spec) => ({
        promised: ballot(spec.maxBal[member]!).replace('-1', 'none'),
        last:
          spec.maxVBal[member]! < 0
            ? 'none'
            : `(${ballot(spec.maxVBal[member]!)}, ${value(spec.maxVal[member]!)})`,
      }));
      const shows = (id: string, variable: 'promised' | 'last'): boolean =>
        step.ran.includes(id)
          ? step.values[id]!.includes(old![variable]) && step.values[id]!.endsWith(now![variable])
          : old![variable] === now![variable];
      const isRenumbered = kind === 'promise' && step.struck.includes('keep-ballot');
      return (
        !shows(kind === 'promise' ? 'promise' : 'raise', 'promised') ||
        !(isRenumbered || shows('store', 'last'))
      );
    });
    expect(faults).toEqual([]);
  });

  test('a proposal names the value that is sent, and a quorum of promises that have arrived', () => {
    const faults = listFaults((step) => {
      const { kind, value, against } = getEvent(step);
      if (kind !== 'propose' || against) return false;
      const { network, config } = step.before;
      const naming = getNaming(step.before);
      const colour = naming.value(value);
      const origin = step.values['own-value'] ?? step.values.adopt!;
      if (!step.values.accept!.includes(colour) || !origin.includes(colour)) return true;
      if (step.struck.includes('once')) return false;
      const named = range(config.board.acceptors).filter((member) =>
        step.values.wait!.includes(naming.member(member)),
      );
      const set = named.reduce((bits, member) => bits | (1 << member), 0);
      const hasArrived = (member: number): boolean =>
        network.some((sent) => sent.kind === '1b' && sent.member === member && sent.deliveries > 0);
      return (
        !named.every(hasArrived) || !config.board.quorums1.some((quorum) => (quorum & ~set) === 0)
      );
    });
    expect(faults).toEqual([]);
  });
});

test('the second proposer of a takeover adopts the value that R2 has reported', () => {
  const proposal = readRun<typeof engine>(source, runScenario('takeover').frames).findLast(
    (step) => getEvent(step).kind === 'propose',
  )!;
  expect(proposal.ran).toEqual(expect.arrayContaining(['wait', 'adopt', 'accept']));
  expect(proposal.values.adopt).toMatch(/R2.*0.*green/);
});

test('each proposer of the duel retries from its second ballot on', () => {
  const starts = readRun<typeof engine>(source, runScenario('duel').frames).filter((step) =>
    step.ran.includes('new-ballot'),
  );
  expect(starts.slice(0, 4).map(({ ran }) => ran.includes('retry'))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
