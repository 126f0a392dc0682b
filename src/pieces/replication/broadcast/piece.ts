import type { EngineAction } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { broadcastEngine, configSchema, type State } from './engine.ts';
import listing from './listing.ts';
import {
  ANSWER,
  BEN,
  CLEO,
  DETAIL,
  isFinished,
  ORDERS,
  type Order,
  QUESTION,
  TEXTS,
} from './model.ts';
import pars from './pars.json' with { type: 'json' };

/** Runs the chat on a quick network, and then under each order with the question delayed. */
function follow({ config, chat, isRepeated }: State): EngineAction<typeof broadcastEngine> | null {
  if (isFinished(chat)) {
    if (!isRepeated) return { type: 'repeat', order: chat.order };
    const order = ORDERS[ORDERS.indexOf(chat.order) + 1];
    return order && config.order === 'each' ? { type: 'repeat', order } : null;
  }
  const unsent = chat.causes.indexOf(null);
  if (unsent === QUESTION || (unsent > 0 && chat.screens[BEN]!.includes(QUESTION)))
    return { type: 'send', message: unsent };
  if (!isRepeated) return { type: 'flush' };
  const [copy] = [ANSWER, DETAIL, QUESTION].flatMap((each) =>
    chat.inFlight.filter(({ message }) => message === each),
  );
  return { type: 'arrive', ...copy! };
}

const begins =
  (order: Order) =>
  ({ state }: { state: State }) =>
    state.isRepeated && state.chat.order === order;
const ends = (order: Order) => (frame: { state: State }) =>
  begins(order)(frame) && isFinished(frame.state.chat);

export default definePiece({
  ...listing,
  figureTitle: 'Three people, one chat',
  engine: broadcastEngine,
  runs: {
    broadcast: {
      config: { order: 'each', isGame: false },
      configSchema,
      course: follow,
      labels: Object.fromEntries(
        ORDERS.flatMap((order) => [
          [`${order}-start`, begins(order)] as const,
          [order, ends(order)] as const,
        ]),
      ),
      phases: {
        quick: 0,
        delayed: 'none-start',
        FIFO: 'fifo-start',
        causal: 'causal-start',
        total: 'total-start',
      },
      opening: {
        from: 'none',
        prompt:
          'The network delayed “Lunch?”, so Cleo sees the answer first. Which rule gives all screens the same order?',
        buttonLabel: 'Try the rules',
      },
      isNarrated: true,
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/answer-first/' },
      storyPause: 'causal',
      poster: 'total',
    },
  },
  pars,
  games: [
    {
      id: 'answer-first',
      title: 'The answer comes first',
      goal: 'Show Cleo an answer before its question.',
      rules:
        'The chat uses FIFO order, so each sender’s messages appear in the order in which they were sent. Send messages with the buttons, and press an envelope to let it arrive.',
      initialCaption: 'You control the network. No message has been sent yet.',
      config: { order: 'fifo', isGame: true },
      refusalReason: (_, { type }) =>
        type === 'send' || type === 'arrive' ? null : 'Send a message, or let one arrive.',
      isWon: ({ chat }) => chat.screens[CLEO]![0] === ANSWER,
      goalPhrase: { imperative: 'Show the answer first', past: 'Showed the answer first' },
      lesson: 'FIFO order says nothing about messages from different senders.',
      explanation:
        'The answer is Ben’s first message, so Cleo has nothing to wait for. Under causal order, it would also wait for the question that Ben had seen.',
      shareText: ({ chat }) =>
        `Cleo sees: ${chat.screens[CLEO]!.map((message) => TEXTS[message]).join(' · ')}`,
    },
  ],
  check: {
    coverage: 'partial',
    part: 'Cleo’s deliveries',
    reference: 'JGroups and Automerge',
    result:
      'In all six orders of arrival, Cleo delivers the same messages after each arrival as JGroups does for FIFO and total order, and as Automerge does for causal order.',
    limits:
      'For Automerge, only the set of delivered messages was compared. The protocols of JGroups ran in one process without a network. No message is lost, and no node crashes.',
  },
});
