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
import { networkEngine as engine } from '../../engine/network/engine.ts';
import { NETWORK_RULES, type NetworkRule, type NetworkState } from '../../engine/network/types.ts';
import { networkScenarios } from '../../scenarios/network.ts';
import source from './source.ts';

type Step = ReadStep<typeof engine>;

const WEIGHTS = {
  deliver: 24,
  drop: 6,
  write: 8,
  heartbeat: 2,
  timeout: 3,
  crash: 1,
  restart: 5,
  advance: 3,
};

function playCluster(broken: NetworkRule | null, seed: number) {
  const draw = createDraw(seed);
  const types = Object.entries(WEIGHTS).flatMap(([type, weight]) => Array(weight).fill(type));
  const servers = seed % 4 === 0 ? 5 : 3;
  const start = engine.init({ servers, broken, hasTimers: seed % 2 === 0 }, seed);
  return playRandomly(engine, start, 400, ({ messages }) => {
    const type = types[draw(types.length)];
    if (type === 'advance') return { type };
    if (type !== 'deliver' && type !== 'drop') return { type, server: draw(servers) };
    return messages.length > 0 ? { type, id: messages[draw(messages.length)]!.id } : undefined;
  });
}

const steps = [
  ...networkScenarios.flatMap((preset) => listPresetRuns<typeof engine>(source, preset)),
  ...[null, ...NETWORK_RULES].flatMap((rule) =>
    range(scaleRuns(120)).map((seed) => playCluster(rule, seed)),
  ),
].flatMap((frames) => readRun<typeof engine>(source, frames));

const getEvent = ({ frame }: Step) => frame.events[0]!;
const listFaults = (isFaulty: (step: Step) => unknown) => describeSteps(steps.filter(isFaulty));

describe('on all presets and random runs, with each rule off too', () => {
  test('a step marks a line exactly if a server runs the protocol', () => {
    const protocol = ['deliver', 'timeout', 'resend', 'write', 'heartbeat'];
    expect(
      listFaults((step) => protocol.includes(getEvent(step).kind) !== step.ran.length > 0),
    ).toEqual([]);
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
    expect(switches.map(({ rule }) => rule).toSorted()).toEqual(NETWORK_RULES.toSorted());
    expect(switches.filter(({ id }) => !missed.has(id))).toEqual([]);
  });

  test('a struck line would have acted if correct Raft takes the step differently', () => {
    const project = ({ raft, messages }: NetworkState): string =>
      JSON.stringify([raft.servers, messages.map(({ dueAt: _, ...message }) => message)]);
    /** Lines that also act without a visible effect: a disk write, or a refusal for another reason. */
    const silent = ['vote-on-disk', 'log-on-disk', 'lower-term'];
    const faults = listFaults((step) => {
      const { config, raft } = step.before;
      const { kind } = getEvent(step);
      if (!config.broken || (kind !== 'deliver' && kind !== 'crash')) return false;
      const correct = {
        ...step.before,
        config: { ...config, broken: null },
        raft: { ...raft, config: { ...raft.config, broken: null } },
      };
      const missed = listMissed(step);
      const differs =
        project(engine.step(correct, step.frame.action!).state) !== project(step.frame.state);
      return differs ? missed.length === 0 : missed.some((id) => !silent.includes(id));
    });
    expect(faults).toEqual([]);
  });

  test('a server’s state changes only if a line for it runs, which shows the new value', () => {
    const faults = listFaults((step) => {
      const event = getEvent(step);
      if (!('server' in event) || event.kind === 'crash') return false;
      const [old, now] = [step.before, step.frame.state].map(
        ({ raft }) => raft.servers[event.server]!,
      );
      const shows = (ids: readonly string[], value: number | string): boolean =>
        ids.some(
          (id) => step.ran.includes(id) && step.values[id]?.split(/[ :,]+/).includes(String(value)),
        );
      const hasLostEntry = old!.log.some((entry, i) => entry !== now!.log[i]);
      const hasNewEntry = now!.log.some((entry, i) => entry !== old!.log[i]);
      const names = (id: string): boolean =>
        step.ran.includes(id) && !/none|empty/.test(step.values[id]!);
      return (
        (now!.term !== old!.term && !shows(['higher-term', 'stand'], now!.term)) ||
        (now!.commit !== old!.commit && !shows(['commit', 'adopt-commit'], now!.commit)) ||
        (now!.role === 'leader' && old!.role !== 'leader') !== step.ran.includes('lead') ||
        hasLostEntry !== names('truncate') ||
        hasNewEntry !== ['append', 'write', 'no-op'].some(names)
      );
    });
    expect(faults).toEqual([]);
  });

  test('the lines that ran agree with the reply that was sent', () => {
    const faults = listFaults(({ before, frame: { state }, ran, values }) => {
      const reply = state.messages.find(({ id }) => id === before.nextMessageId);
      const isGranted = reply?.kind === 'RequestVote reply' && reply.isGranted;
      const isSuccess = reply?.kind === 'AppendEntries reply' && reply.isSuccess;
      const isRefusal = Boolean(reply?.kind.endsWith('reply')) && !isGranted && !isSuccess;
      return (
        isGranted !== ran.includes('vote') ||
        isSuccess !== ran.includes('adopt-commit') ||
        isRefusal !== ran.some((id) => values[id]?.endsWith('refuses'))
      );
    });
    expect(faults).toEqual([]);
  });
});
