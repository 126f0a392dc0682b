import { range } from 'd3-array';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findViolation, IllegalAction } from '#core/engine.ts';
import { scaleRuns, THOROUGH } from '#core/testing/thorough.ts';
import { listChosen } from '../spec/chosen.ts';
import { specEngine } from '../spec/paxos.ts';
import type { SpecState } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import {
  findMessage,
  getLeader,
  getRecipient,
  getSender,
  isCrashed,
  listVotedValues,
} from './messages.ts';
import {
  anyAction,
  arbitraryDraws,
  BROKEN_CONFIGS,
  isContested,
  isOutOfRange,
  playRandomGame,
  type RandomGameFrame,
  SOUND_CONFIGS,
} from './testing/games.ts';
import type { GameAction, GameState, MessageKey } from './types.ts';

const SEED = 20_261_121;
const GAME_COUNT = scaleRuns(10_000);
/** All pairs of event kind and causing action type in a sound model. */
const EVENTS = [
  'ask by ask',
  'crash by crash',
  'decide by deliver',
  'decide by vote',
  'drop by drop',
  'duplicate by duplicate',
  'hear by deliver',
  'hold by hold',
  'ignore by deliver',
  'learn by deliver',
  'learn by vote',
  'promise by deliver',
  'promise by promise',
  'propose by propose',
  'release by release',
  'restart by restart',
  'vote by deliver',
  'vote by vote',
];
/** Texts of the protocol and network rules that do not depend on the model's size. */
const RULES = [
  'A message has to arrive before it can be answered.',
  'A dropped message cannot be duplicated.',
  'Resend prepare only after a copy was dropped.',
  'Adopt the reported value with the highest ballot.',
  'Keep the promise and the accepted value on disk.',
  'Keep the state even after a value is chosen.',
  'Never accept a ballot below the promised one.',
  'Only a delayed message can be released.',
  'Only a message in flight can be delivered.',
  'Only a message in flight can be delayed.',
  'Only a message in flight can be dropped.',
  'Only a message that was sent exists.',
  'Only a crashed node can restart.',
  'Only a running node can crash.',
  'Promise only a ballot above every earlier promise.',
  'Promise only in reply to a prepare message.',
  'Propose one value per ballot.',
  'Propose only when a quorum has promised.',
  'Change the model before the first step.',
  'Accept a proposal once.',
  'Accept only the value that the ballot’s proposer sent.',
];
const config = fc.constantFrom(...SOUND_CONFIGS);
/** Sound configurations, and those with a disabled rule. */
const anyConfig = fc.constantFrom(...SOUND_CONFIGS, ...BROKEN_CONFIGS);

/** The same three variables and the same messages; messages are shared between states. */
function isSameSpecState(one: SpecState, other: SpecState): boolean {
  return (
    one.messages.length === other.messages.length &&
    one.maxBal.every((b, a) => b === other.maxBal[a]) &&
    one.maxVBal.every((b, a) => b === other.maxVBal[a]) &&
    one.maxVal.every((v, a) => v === other.maxVal[a]) &&
    one.messages.every((m, i) => {
      const twin = other.messages[i]!;
      return m === twin || JSON.stringify(m) === JSON.stringify(twin);
    })
  );
}

/** Whether the specification's own engine leads from one state to the other in one step. */
function isSpecStep(before: SpecState, after: SpecState): boolean {
  return specEngine
    .enabled(before)
    .some((action) => isSameSpecState(specEngine.step(before, action).state, after));
}

/** Lists the messages that an action sent for the first time. */
function listNewMessages(before: GameState, after: GameState): readonly MessageKey[] {
  return after.network.filter((message) => findMessage(before, message) === null);
}

/** Asserts that an action changes `spec` and the network only as permitted. */
function checkMove(before: GameState, { state, action, events }: RandomGameFrame): void {
  if (!action) return;
  const unchanged = state.spec === before.spec || isSameSpecState(state.spec, before.spec);
  if (!unchanged) expect(isSpecStep(before.spec, state.spec)).toBe(true);
  if (!['ask', 'promise', 'propose', 'vote', 'deliver'].includes(action.type)) {
    expect(unchanged, `${action.type} is about the table alone`).toBe(true);
  }
  if (action.type === 'deliver') {
    const old = findMessage(before, action)!;
    const isRedundant = old.deliveries > 0 || action.kind === '1b' || action.kind === '2b';
    if (isRedundant) expect(unchanged, 'a second copy changes nothing').toBe(true);
    expect(isCrashed(before, getRecipient(before, action)), 'who is away reads nothing').toBe(
      false,
    );
  }
  for (const message of listNewMessages(before, state)) {
    expect(isCrashed(before, getSender(before, message)), 'who is away writes nothing').toBe(false);
  }
  for (const message of state.network) {
    const deliveriesBefore = findMessage(before, message)?.deliveries ?? 0;
    if (message.deliveries === deliveriesBefore) continue;
    expect(isCrashed(before, getRecipient(before, message)), 'who is away hears nothing').toBe(
      false,
    );
  }
  expect(gameEngine.caption(state, events)).toMatch(/^[A-Z].*\.$/);
  expect(gameEngine.describe(before, action)).toMatch(/^[A-Z]/);
}

describe(`${GAME_COUNT} random games (fast-check seed ${SEED})`, () => {
  test('satisfy all invariants and change `spec` only by steps of the specification', async () => {
    const coverage = {
      moves: 0,
      decided: 0,
      contested: 0,
      chosenTwice: 0,
      kinds: new Set<string>(),
    };
    await fc.assert(
      fc.property(config, arbitraryDraws(32), (setup, draws) => {
        const frames = playRandomGame(setup, draws);
        for (const frame of frames) {
          const before = frames[frame.index - 1]?.state;
          if (!before) continue;
          checkMove(before, frame);
          if (frame.state.spec !== before.spec) {
            expect(findViolation(gameEngine, frame.state)).toBeNull();
          }
          for (const { kind } of frame.events)
            coverage.kinds.add(`${kind} by ${frame.action!.type}`);
        }
        const { state } = frames.at(-1)!;
        const chosen = listChosen(state.spec);
        coverage.moves += frames.length - 1;
        coverage.decided += Number(chosen.length > 0);
        coverage.chosenTwice += Number(chosen.length > 1);
        coverage.contested += Number(isContested(state));
      }),
      { seed: SEED, numRuns: GAME_COUNT },
    );
    // Guards against vacuous runs.
    expect(coverage.moves / GAME_COUNT).toBeGreaterThan(12);
    expect(coverage.decided).toBeGreaterThan(GAME_COUNT / 4);
    expect(coverage.contested).toBeGreaterThan(GAME_COUNT / 50);
    expect(coverage.chosenTwice).toBeGreaterThan(GAME_COUNT / 200);
    expect([...coverage.kinds].toSorted()).toEqual(EVENTS);
  });
});

/**
 * Asserts that `step` succeeds, or throws the text of `refusalReason`. Returns that text or `null`.
 */
function checkAction(state: GameState, action: GameAction): string | null {
  const reason = gameEngine.refusalReason(state, action);
  const act = () => gameEngine.step(state, action);
  if (reason === null) {
    expect(act, JSON.stringify(action)).not.toThrow();
    return null;
  }
  expect(reason, JSON.stringify(action)).toMatch(/^[A-Z].*\. The rule: [A-Z].*\./);
  expect(reason).not.toMatch(/undefined|NaN|null/);
  expect(act).toThrow(new IllegalAction(reason));
  return reason;
}

describe(`any action at all, legal or not (fast-check seed ${SEED})`, () => {
  const actions = fc.array(anyAction, { minLength: 30, maxLength: 30 });

  test('is applied, or refused and thrown with the same text, which names a rule', async () => {
    const coverage = { accepted: 0, refused: 0, rules: new Set<string>() };
    await fc.assert(
      fc.property(anyConfig, arbitraryDraws(30), actions, (setup, draws, sample) => {
        const frames = playRandomGame(setup, draws);
        const { state } = frames.at(-1)!;
        // A random action hardly ever names a message that was lost.
        const copies = frames.flatMap(({ action }): GameAction[] =>
          action?.type === 'drop' ? [{ ...action, type: 'duplicate' }] : [],
        );
        for (const action of [...sample, ...copies]) {
          const reason = checkAction(state, action);
          if (isOutOfRange(state, action)) expect(reason, JSON.stringify(action)).not.toBeNull();
          if (reason === null) coverage.accepted += 1;
          else {
            coverage.refused += 1;
            coverage.rules.add(/The rule: ([^.]+\.)/.exec(reason)![1]!);
          }
        }
      }),
      { seed: SEED, numRuns: scaleRuns(3_000) },
    );
    expect(coverage.accepted).toBeGreaterThan(scaleRuns(1_000));
    expect(coverage.refused).toBeGreaterThan(scaleRuns(20_000));
    // Some rules are hit by only one game in a thousand.
    if (THOROUGH) for (const rule of RULES) expect(coverage.rules).toContain(rule);
  });

  test('enabled actions are legal and distinct', async () => {
    await fc.assert(
      fc.property(config, arbitraryDraws(30), (setup, draws) => {
        const { state } = playRandomGame(setup, draws).at(-1)!;
        const menu = gameEngine.enabled(state);
        for (const action of menu) expect(checkAction(state, action)).toBeNull();
        const names = menu.map((action) => JSON.stringify(action));
        expect(new Set(names).size).toBe(names.length);
      }),
      { seed: SEED, numRuns: scaleRuns(1_000) },
    );
  });
});

describe(`promise, proposal and vote (fast-check seed ${SEED})`, () => {
  const isDeliverable = (state: GameState, key: MessageKey) => {
    const message = findMessage(state, key);
    return message !== null && message.inFlight > 0 && !message.isHeld;
  };
  const canPromise = (state: GameState, ballot: number, member: number) =>
    specEngine.refusalReason(state.spec, { type: '1b', ballot, acceptor: member }) === null &&
    !isCrashed(state, member) &&
    isDeliverable(state, { kind: '1a', ballot, member, value: -1 });
  const canVote = (state: GameState, ballot: number, member: number, value: number) =>
    specEngine.refusalReason(state.spec, { type: '2b', ballot, acceptor: member, value }) ===
      null &&
    !listVotedValues(state, member, ballot).includes(value) &&
    !isCrashed(state, member) &&
    isDeliverable(state, { kind: '2a', ballot, member, value });
  const canPropose = (state: GameState, ballot: number, value: number) => {
    const promiseSenders = state.network
      .filter((l) => l.kind === '1b' && l.ballot === ballot && l.deliveries > 0)
      .reduce((set, l) => set | (1 << l.member), 0);
    const allowed = specEngine
      .enabled(state.spec)
      .some(
        (a) =>
          a.type === '2a' &&
          a.ballot === ballot &&
          a.value === value &&
          (a.quorum & promiseSenders) === a.quorum,
      );
    return allowed && !isCrashed(state, getLeader(state, ballot));
  };

  test('are legal exactly if the specification, the network and crashes allow them', async () => {
    const coverage = { legal: 0, illegal: 0 };
    const expectLegality = (state: GameState, action: GameAction, isLegal: boolean) => {
      coverage[isLegal ? 'legal' : 'illegal'] += 1;
      expect(gameEngine.refusalReason(state, action) === null, JSON.stringify(action)).toBe(
        isLegal,
      );
    };
    await fc.assert(
      fc.property(config, arbitraryDraws(36), (setup, draws) => {
        const { state } = playRandomGame(setup, draws).at(-1)!;
        const { acceptors, ballots, values } = state.config.board;
        for (const ballot of range(ballots)) {
          for (const value of range(values)) {
            expectLegality(
              state,
              { type: 'propose', ballot, value },
              canPropose(state, ballot, value),
            );
          }
          for (const member of range(acceptors)) {
            expectLegality(
              state,
              { type: 'promise', ballot, member },
              canPromise(state, ballot, member),
            );
            for (const value of range(values)) {
              const isLegal = canVote(state, ballot, member, value);
              expectLegality(state, { type: 'vote', ballot, member, value }, isLegal);
            }
          }
        }
      }),
      { seed: SEED, numRuns: scaleRuns(1_000) },
    );
    expect(coverage.legal).toBeGreaterThan(scaleRuns(1_000));
    expect(coverage.illegal).toBeGreaterThan(scaleRuns(10_000));
  });
});
