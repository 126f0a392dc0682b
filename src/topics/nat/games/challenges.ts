import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import {
  type DoorsAction,
  type DoorsConfig,
  type DoorsState,
  doorsEngine,
  getRemainingOpenMs,
  SIDES,
} from '../engine/doors/engine.ts';
import { DEFAULT_PAIR } from '../engine/pair.ts';
import {
  getSetting,
  type SwitchesAction,
  type SwitchesState,
  switchesEngine,
} from '../engine/switches/engine.ts';
import pars from './pars.json' with { type: 'json' };

type ChallengeOptions<State, Action> = Pick<
  Challenge<State, Action>,
  'title' | 'goal' | 'rules' | 'isWon' | 'goalPhrase' | 'debrief'
> & { readonly id: keyof typeof pars };

const createScenarioBase = (
  { id, title, rules }: ChallengeOptions<never, never>,
  figure: string,
) => ({
  id,
  title,
  summary: rules,
  course: () => null,
  maxFrames: 60,
  figures: [figure],
  poster: 0,
});

/**
 * Returns the solver's deduplication key: timers rounded to seconds, and the last packet's outcome.
 */
function getDoorsStateKey(state: DoorsState): string {
  const { net, openSince, hasStolenPacket, lastPacket } = state;
  const seconds = (ms: number) => Math.round(ms / 1000);
  const both = openSince === null ? -1 : seconds(net.now - openSince);
  return JSON.stringify([
    ...SIDES.map((side) => seconds(getRemainingOpenMs(state, side))),
    both,
    hasStolenPacket,
    lastPacket?.by,
    lastPacket?.fate,
  ]);
}

function createDoorsChallenge(
  options: ChallengeOptions<DoorsState, DoorsAction>,
  config: DoorsConfig,
): Challenge<DoorsState, DoorsAction> {
  return {
    ...options,
    scenario: defineScenario(doorsEngine, {
      ...createScenarioBase(options as never, 'Doors'),
      config,
    }),
    figure: 'Doors',
    par: pars[options.id],
    loadSolver: async () =>
      (await import('#core/search/solver.ts')).createSolver(
        doorsEngine,
        options.isWon,
        () => true,
        getDoorsStateKey,
      ),
    shareText: (state) =>
      SIDES.map((side) => (getRemainingOpenMs(state, side) > 0 ? '🟩' : '🟥')).join(' '),
  };
}

/** Whether the action selects endpoint-independent filtering, which the challenge forbids. */
const disablesFiltering = ({ axis, to }: SwitchesAction): boolean =>
  axis === 'filtering' && to === 'endpoint-independent';

const twoHardRouters: ChallengeOptions<SwitchesState, SwitchesAction> = {
  id: 'two-hard-routers',
  title: 'Two hard routers',
  goal: 'Set the switches so that A and B get through to each other.',
  rules:
    'Both routers have another port for each destination. After each switch the two machines try again. Letting in anybody is not allowed.',
  isWon: ({ path }) => path !== null && path !== 'relayed',
  goalPhrase: { imperative: 'Open two hard routers', past: 'Opened two hard routers' },
  debrief: {
    lesson: 'Hole punching needs an endpoint-independent mapping on at least one side.',
    explanation:
      'While both NATs are symmetric, neither host knows which port to send to. That is why “static port” is the first thing to try.',
    section: 'in-practice-fixing-a-failed-connection',
  },
};

export const challenges: readonly AnyChallenge[] = [
  createDoorsChallenge(
    {
      id: 'thief',
      title: 'A thief on the wire',
      goal: 'Get a packet from A to B.',
      rules:
        'Each door opens from the inside only, for half a minute. Somebody on the way takes the first packet that gets through.',
      isWon: ({ lastPacket }) => lastPacket?.by === 'a' && lastPacket.fate === 'arrived',
      goalPhrase: { imperative: 'Get past the thief', past: 'Got past the thief' },
      debrief: {
        lesson: 'One lost packet does not prove that the path is blocked, so retry.',
        explanation:
          'On a real network any packet may be lost, the one that opens a door as well. So programs send several, some tenths of a second apart.',
        section: 'filtering-which-inbound-packets-are-accepted',
      },
    },
    { thief: true },
  ),
  createDoorsChallenge(
    {
      id: 'one-minute',
      title: 'One minute',
      goal: 'Keep both doors open for a whole minute.',
      rules:
        'A door falls shut when nobody has gone out through it for half a minute. Waiting for ten seconds is a move, too.',
      isWon: ({ net, openSince }) => openSince !== null && net.now - openSince >= 60_000,
      goalPhrase: { imperative: 'Keep both doors open', past: 'Kept both doors open' },
      debrief: {
        lesson: 'An idle entry expires after 30 seconds.',
        explanation:
          'Programs that want to be reached send a small packet every 15 to 25 seconds. It is called a keepalive.',
        section: 'in-practice-fixing-a-failed-connection',
      },
    },
    { thief: false },
  ),
  {
    ...twoHardRouters,
    scenario: defineScenario(switchesEngine, {
      ...createScenarioBase(twoHardRouters as never, 'Switches'),
      config: { ...DEFAULT_PAIR, a: 'symmetric', b: 'symmetric', offersHost: false, rounds: 3 },
    }),
    figure: 'Switches',
    par: pars['two-hard-routers'],
    refusalReason: (_: SwitchesState, action: SwitchesAction) =>
      disablesFiltering(action) ? 'That would let in anybody at all.' : null,
    loadSolver: async () =>
      (await import('#core/search/solver.ts')).createSolver(
        switchesEngine,
        twoHardRouters.isWon,
        (_, action) => !disablesFiltering(action),
        (state) =>
          JSON.stringify(
            SIDES.flatMap((side) => [
              getSetting(state, side, 'mapping'),
              getSetting(state, side, 'filtering'),
            ]),
          ),
      ),
    shareText: (state: SwitchesState) =>
      SIDES.map((side) =>
        getSetting(state, side, 'mapping') === 'endpoint-independent' ? '🟩' : '🟥',
      ).join(' '),
  } satisfies Challenge<SwitchesState, SwitchesAction>,
];
