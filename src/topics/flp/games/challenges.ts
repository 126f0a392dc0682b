import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { parseMessage, type RoundsData } from '../engine/protocols/majority-rounds.ts';
import { getValueFormat } from '../engine/run/captions.ts';
import { flpEngine } from '../engine/run/engine.ts';
import type { FlpAction, FlpState } from '../engine/run/types.ts';
import pars from './pars.json' with { type: 'json' };

const ID = 'never-let-it-decide';
const TITLE = 'Never let it decide';
const RULES =
  'Press a letter to deliver it. If the first report (0?) that a machine gets matches its own value, it proposes that (0!), and else nothing (⊥!). Then it compares its proposal with the first that it gets: if both name a value, it decides. If one does, it goes on with that value, and else with 1.';
/** First phase of the second round. */
const FINAL_PHASE = 2;

/** The FLP engine, starting after each process has sent its first report. */
const engine: typeof flpEngine = {
  ...flpEngine,
  init: (config, seed) =>
    config.inputs.reduce(
      (state, _, p) => flpEngine.step(state, { type: 'step', p, message: null }).state,
      flpEngine.init(config, seed),
    ),
  describe: (state, action) =>
    action.type === 'step' && action.message !== null
      ? `Deliver “${getValueFormat(state.config.protocol).message(action.message)}” to p${action.p}`
      : flpEngine.describe(state, action),
};

const listData = ({ localStates }: FlpState): readonly RoundsData[] =>
  localStates.map(({ data }) => data as RoundsData);

/**
 * Tests whether the second round starts like the first, up to a permutation of the processes. The
 * protocol is symmetric, so the same schedule can then be repeated for ever.
 */
function isWon(state: FlpState): boolean {
  const data = listData(state);
  return (
    state.localStates.every(({ output }) => output === null) &&
    data.every(({ phase }) => phase === FINAL_PHASE) &&
    data.filter(({ x }) => x === 0).length === 2
  );
}

function getRefusal({ localStates }: FlpState, action: FlpAction): string | null {
  if (localStates.some(({ output }) => output !== null))
    return 'A machine has decided: this game is lost.';
  if (action.type !== 'step' || action.message === null)
    return 'In this game you only deliver letters.';
  return parseMessage(action.message).phase < FINAL_PHASE
    ? null
    : 'That letter belongs to the second round. Bring all three through the first one.';
}

const neverLetItDecide: Challenge<FlpState, FlpAction> = {
  id: ID,
  title: TITLE,
  goal: 'Bring all three into the second round as they began: two with 0, one with 1.',
  rules: RULES,
  initialCaption: 'You are the network. Each has reported its value. Who hears what first?',
  scenario: defineScenario(engine, {
    id: ID,
    title: TITLE,
    summary: RULES,
    config: {
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
      inputs: [0, 0, 1],
      faults: 0,
      game: true,
    },
    course: () => null,
    maxFrames: 20,
    figures: ['Round'],
    poster: 0,
  }),
  figure: 'Round',
  par: pars[ID],
  isWon,
  refusalReason: getRefusal,
  loadSolver: async () =>
    (await import('#core/search/solver.ts')).createSolver(
      engine,
      isWon,
      (state, action) => getRefusal(state, action) === null,
      ({ localStates, buffer }) =>
        JSON.stringify([localStates, buffer.map(({ to, message }) => `${to} ${message}`).sort()]),
    ),
  goalPhrase: { imperative: 'Keep them undecided', past: 'Kept them undecided' },
  debrief: {
    lesson: 'What worked for one round works for every round. Nobody has crashed.',
    explanation:
      'The letters that you held back may arrive now, and change nothing. So every message arrives, every machine moves, and nobody ever decides. Real systems get out of it by a deadline or a coin.',
    section: 'a-protocol-that-waits-for-nobody',
  },
  shareText: (state) =>
    `0️⃣0️⃣1️⃣ 🔁 ${listData(state)
      .map(({ x }) => (x ? '1️⃣' : '0️⃣'))
      .join('')}`,
};

export const challenges: readonly AnyChallenge[] = [neverLetItDecide];
