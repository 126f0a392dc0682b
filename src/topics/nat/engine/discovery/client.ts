import type { RandomState } from '#core/random.ts';
import type { AgentReaction } from '../agents/react.ts';
import { registerAgent } from '../agents/registry.ts';
import type { AgentEffect, AgentInput } from '../agents/types.ts';
import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { Packet } from '../net/types.ts';
import { getRetransmissionSchedule } from '../stun/retransmission.ts';
import { getNextClassicTest } from './classic-order.ts';
import { createTestRequest, getNextTest, TEST_IDS, type TestRun } from './tests.ts';

/** STUN client that runs NAT behavior discovery. RFC 5780. */
export interface DiscoveryClientConfig {
  readonly is: 'discovery-client';
  readonly server: Endpoint;
  /** Local ports. The filtering tests need one that has sent to no other address. */
  readonly mappingPort: number;
  readonly filteringPort: number;
  /** Timeout of one test, in milliseconds, including retransmissions. */
  readonly timeoutMs: number;
  /** Milliseconds between the end of a test and the next. */
  readonly pause: number;
  readonly test: 'rfc5780' | 'classic';
}

const chooseNextTest = ({ test }: DiscoveryClientConfig, tests: readonly TestRun[]) =>
  test === 'classic' ? getNextClassicTest(tests) : getNextTest(tests);

export interface DiscoveryClientState {
  readonly is: 'discovery-client';
  readonly phase: 'asking' | 'done';
  /** Tests started so far; only the last may be running. */
  readonly tests: readonly TestRun[];
}

export const initialDiscoveryClientState: DiscoveryClientState = {
  is: 'discovery-client',
  phase: 'asking',
  tests: [],
};

interface AgentUpdate {
  readonly agent: DiscoveryClientState;
  readonly effects: readonly AgentEffect[];
}

export function stepDiscoveryClient(
  config: DiscoveryClientConfig,
  ip: string,
  agent: DiscoveryClientState,
  input: AgentInput,
  now: number,
  random: RandomState,
): AgentReaction<DiscoveryClientState> {
  const unchanged = { agent, effects: [], random };
  switch (input.kind) {
    case 'start':
      return { agent, effects: [{ kind: 'wake', timer: 'next', after: 0 }], random };
    case 'packet':
      return { random, ...handlePacket(config, agent, input.packet, now) };
    case 'wake':
      return { random, ...handleTimer(config, ip, agent, input.timer, now) };
    case 'signal':
      return unchanged;
  }
}

/** Returns the transmission times before the timeout. RFC 8489 §6.2.1. */
const listSendTimes = (patience: number): readonly number[] =>
  getRetransmissionSchedule().sendTimes.filter((after) => after < patience);

const getRunningTest = ({ tests }: DiscoveryClientState): TestRun | null => {
  const last = tests.at(-1);
  return last && !last.finished ? last : null;
};

/** Timer names include the test ID, so timers of finished tests are ignored. */
function handleTimer(
  config: DiscoveryClientConfig,
  ip: string,
  agent: DiscoveryClientState,
  timer: string,
  now: number,
): AgentUpdate {
  if (timer === 'next') return startNextTest(config, ip, agent, now);
  const test = getRunningTest(agent);
  if (test && timer === `again ${test.id}`) return sendRequest(agent, test, now);
  if (test && timer === `over ${test.id}`) return finishTest(config, agent, test);
  return { agent, effects: [] };
}

function startNextTest(
  config: DiscoveryClientConfig,
  ip: string,
  agent: DiscoveryClientState,
  now: number,
): AgentUpdate {
  const id = chooseNextTest(config, agent.tests);
  if (id === null) return { agent: { ...agent, phase: 'done' }, effects: [] };
  // The response to the first test supplies OTHER-ADDRESS. RFC 5780 §4.3.
  const other = agent.tests[0]?.response?.other ?? config.server;
  const request = createTestRequest(id, { ...config, ip }, { primary: config.server, other });
  const test: TestRun = { id, ...request, sentAt: [], response: null, finished: false };
  const sent = sendRequest({ ...agent, tests: [...agent.tests, test] }, test, now);
  const again: AgentEffect[] = listSendTimes(config.timeoutMs)
    .slice(1)
    .map((after) => ({ kind: 'wake', timer: `again ${id}`, after }));
  const last: AgentEffect = { kind: 'wake', timer: `over ${id}`, after: config.timeoutMs };
  return { agent: sent.agent, effects: [...sent.effects, ...again, last] };
}

/** Transmits or retransmits a test's request, with the same transaction ID. */
function sendRequest(agent: DiscoveryClientState, test: TestRun, now: number): AgentUpdate {
  const { id, from, to, change } = test;
  const transaction = TEST_IDS.indexOf(id) + 1;
  return {
    agent: replaceLastTest(agent, { ...test, sentAt: [...test.sentAt, now] }),
    effects: [
      {
        kind: 'send',
        from,
        to,
        payload: { is: 'stun-request', transaction, ...(change ? { change } : {}) },
        protocol: 'udp',
        after: 0,
      },
    ],
  };
}

const replaceLastTest = (agent: DiscoveryClientState, test: TestRun): DiscoveryClientState => ({
  ...agent,
  tests: [...agent.tests.slice(0, -1), test],
});

/** Accepts only a response to the running test from the expected source. */
function handlePacket(
  config: DiscoveryClientConfig,
  agent: DiscoveryClientState,
  { payload, from, to }: Packet,
  now: number,
): AgentUpdate {
  const test = getRunningTest(agent);
  const isMatch =
    test !== null &&
    payload.is === 'stun-answer' &&
    payload.transaction === TEST_IDS.indexOf(test.id) + 1 &&
    // RFC 3489 clients do not check the response's source.
    (config.test === 'classic' || isSameEndpoint(from, test.expectedSource)) &&
    isSameEndpoint(to, test.from);
  if (!isMatch) return { agent, effects: [] };
  const { mapped, other } = payload;
  return finishTest(config, agent, { ...test, response: { from, mapped, other, at: now } });
}

function finishTest(
  config: DiscoveryClientConfig,
  agent: DiscoveryClientState,
  test: TestRun,
): AgentUpdate {
  const ended = replaceLastTest(agent, { ...test, finished: true });
  return chooseNextTest(config, ended.tests) === null
    ? { agent: { ...ended, phase: 'done' }, effects: [] }
    : { agent: ended, effects: [{ kind: 'wake', timer: 'next', after: config.pause }] };
}

registerAgent<DiscoveryClientConfig, DiscoveryClientState>(['discovery-client'], {
  init: () => initialDiscoveryClientState,
  react: (config, [ip], agent, input, now, random) =>
    stepDiscoveryClient(config, ip!, agent, input, now, random),
});
