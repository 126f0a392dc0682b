import type { EngineAction } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { generalsEngine } from './engine.ts';
import {
  attacks,
  countReceived,
  describeOutcome,
  findLoneAttack,
  listAttackers,
  listRuns,
} from './generals.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };
import { FAULTS, POLICIES } from './rpc.ts';
import { configSchema, isRunOver, type State, showsAllRuns } from './state.ts';

type Action = EngineAction<typeof generalsEngine>;

/** Delivers all messages, loses the last, and then repairs one lone attack after another. */
function followGenerals(state: State): Action | null {
  const { config, finishedRuns, isCaptured, isSearched, rules } = state;
  if (!isRunOver(state)) return { type: finishedRuns.length > 0 ? 'capture' : 'deliver' };
  if (!showsAllRuns(state)) return { type: isCaptured ? 'compare' : 'rewind' };
  if (isSearched) return null;
  const run = findLoneAttack(rules, config.messages);
  if (!run) return { type: 'search' };
  const general = attacks(rules, 0, run) ? 1 : 0;
  return { type: 'switch', general, received: countReceived(general, run) };
}

function followRpc({ config, normalSteps, faults, isWaiting, policies }: State): Action | null {
  if (isWaiting) return { type: 'expire' };
  if (normalSteps < 2 && faults.length === 0) return { type: 'pass' };
  const fault = FAULTS.find((each) => !faults.includes(each));
  if (fault) return { type: 'fail', fault };
  if (policies.includes(config.policy)) return null;
  return { type: 'respond', policy: POLICIES.find((each) => !policies.includes(each))! };
}

const follow = (state: State) =>
  state.config.story === 'rpc' ? followRpc(state) : followGenerals(state);
const CONFIG = { story: 'generals', messages: 4, policy: 'key' } as const;

export default definePiece({
  ...listing,
  figureTitle: 'Did the message arrive?',
  engine: generalsEngine,
  runs: {
    'two-generals': {
      title: 'Two generals',
      summary: 'Whichever rules two generals follow, a lost message can make one attack alone.',
      config: CONFIG,
      configSchema,
      course: follow,
      labels: {
        agreed: ({ state }) => state.delivered === state.config.messages,
        rewound: ({ action }) => action?.type === 'rewind',
        captured: ({ state }) => state.isCaptured,
        compared: ({ state }) => showsAllRuns(state),
        moved: ({ action }) => action?.type === 'switch',
        impossible: ({ state }) => state.isSearched,
      },
      phases: { 'all arrive': 0, 'one is lost': 'rewound', 'new rules': 'moved' },
      opening: {
        from: 3,
        prompt:
          'Three messages have arrived, but the fourth could be captured. Can the generals be sure to attack together?',
        buttonLabel: 'Send message 4',
      },
      isNarrated: true,
      next: { buttonLabel: 'See an RPC timeout', scenario: 'two-generals-rpc', from: 0 },
      storyPause: 'compared',
      poster: 'impossible',
    },
    'two-generals-rpc': {
      title: 'RPC timeout',
      config: { ...CONFIG, story: 'rpc' },
      configSchema,
      course: follow,
      labels: {
        fault: ({ state }) => state.faults.length > 0,
        unknown: ({ state }) => state.policies.includes('none'),
        retry: ({ state }) => state.policies.includes('retry'),
        key: ({ state }) => state.policies.includes('key'),
      },
      phases: { reply: 0, timeouts: 'fault', retry: 'unknown' },
      opening: {
        from: 0,
        prompt: 'A client asks a server to charge a card. After a timeout, was it charged?',
        buttonLabel: 'Make the call',
      },
      isNarrated: true,
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/only-one-bad-run/' },
      poster: 'key',
    },
  },
  pars,
  games: [
    {
      id: 'only-one-bad-run',
      title: 'Only one bad run',
      goal: 'Make both generals attack whenever at least one message arrives.',
      rules:
        'Each bar is a rule: what a general does after receiving that many messages. Press a bar to switch it between attack and wait. B must wait if it receives nothing.',
      initialCaption:
        'Each card is one possible run. So far, both attack only if all four messages arrive.',
      config: { ...CONFIG, story: 'game' },
      refusalReason: (_, { type }) => (type === 'switch' ? null : 'Press a bar to change a rule.'),
      isWon: ({ config, rules }) =>
        listRuns(config.messages).every((run) =>
          run === 0 ? !attacks(rules, 1, 0) : listAttackers(rules, run).length === 2,
        ),
      goalPhrase: { imperative: 'Change the rules', past: 'Changed the rules' },
      lesson: 'You can move the lone attack to another run, but you cannot remove it.',
      explanation:
        'A now attacks without any acknowledgement, so A is alone if the first message is lost. Sending that message many times makes this less likely, but never impossible.',
      shareText: ({ config, rules }) =>
        listRuns(config.messages)
          .map((run) => describeOutcome(rules, run))
          .join(' · '),
    },
  ],
  check: {
    coverage: 'partial',
    part: 'the RPC timeout',
    reference: 'gRPC for Node.js',
    result:
      'A gRPC client reported DEADLINE_EXCEEDED for a lost request, a slow server and a lost reply. In all nine combinations of fault and response, the server charged as often as in the figure.',
    limits:
      'We wrote the server’s handler, including its check of the key. The generals were not compared with a real system: a test tries every set of rules for one to five alternating messages.',
  },
});
