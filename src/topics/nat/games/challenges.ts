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
import { explainExpiry, explainRepeatedDrop, explainUnknownPort } from './failures.ts';
import pars from './pars.json' with { type: 'json' };

type ChallengeOptions<State, Action> = Pick<
  Challenge<State, Action>,
  'title' | 'goal' | 'rules' | 'isWon' | 'goalPhrase' | 'debrief'
> &
  Required<Pick<Challenge<State, Action>, 'idea' | 'explainFailure'>> & {
    readonly id: keyof typeof pars;
  };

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
  title: 'Two symmetric NATs',
  goal: 'Change the NAT settings so that A and B connect directly.',
  rules:
    'Both NATs use a different public port for each destination. The hosts retry after each change. You may not make a NAT accept packets from any source.',
  idea: 'One host needs a port that the other can know, and its router has to accept a port that it has not sent to.',
  explainFailure: explainUnknownPort,
  isWon: ({ path }) => path !== null && path !== 'relayed',
  goalPhrase: { imperative: 'Connect directly', past: 'Connected directly' },
  debrief: {
    lesson: 'Hole punching needs an endpoint-independent mapping on at least one side.',
    explanation:
      'While both NATs are symmetric, neither host knows which port to send to. On pfSense and OPNsense, Static Port gives a socket one public port for all destinations.',
    section: 'symmetric-nats',
  },
};

export const challenges: readonly AnyChallenge[] = [
  createDoorsChallenge(
    {
      id: 'thief',
      title: 'Hole punching with packet loss',
      goal: 'Get a packet from A to B.',
      rules:
        'Each wall is a firewall: an outbound packet opens it to the other host for 30 seconds. The network loses the first packet that would have arrived.',
      idea: 'Only B can open its own firewall. And a packet that was lost can be sent again.',
      explainFailure: explainRepeatedDrop,
      isWon: ({ lastPacket }) => lastPacket?.by === 'a' && lastPacket.fate === 'arrived',
      goalPhrase: {
        imperative: 'Connect despite packet loss',
        past: 'Connected despite packet loss',
      },
      debrief: {
        lesson: 'One lost packet does not prove that the path is blocked, so retry.',
        explanation:
          'A real network can lose any packet, so programs send several probes, a few hundred milliseconds apart.',
        section: 'hole-punching-through-two-nats',
      },
    },
    { thief: true },
  ),
  createDoorsChallenge(
    {
      id: 'one-minute',
      title: 'One minute of keepalives',
      goal: 'Keep both firewalls open for a whole minute.',
      rules:
        'Each wall is a firewall: its entry expires 30 seconds after the last outbound packet. Waiting ten seconds also counts as a move.',
      idea: 'Each host has to send before its entry expires, but no sooner than it must.',
      explainFailure: explainExpiry,
      isWon: ({ net, openSince }) => openSince !== null && net.now - openSince >= 60_000,
      goalPhrase: { imperative: 'Keep both firewalls open', past: 'Kept both firewalls open' },
      debrief: {
        lesson: 'An idle entry expires after 30 seconds.',
        explanation:
          'To stay reachable, programs send a keepalive every 15 to 25 seconds. This small packet restarts the entry’s timer.',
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
      disablesFiltering(action)
        ? 'That setting accepts packets from any source, which this game does not allow.'
        : null,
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
