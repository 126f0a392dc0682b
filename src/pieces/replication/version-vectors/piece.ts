import { definePiece } from '../../kit/piece.ts';
import { type CartAction, cartEngine, configSchema, hasSiblings, listLost } from './engine.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

const [A, B] = [0, 1];
const MAX_GAME_MOVES = 6;
const add = (replica: number): CartAction => ({ type: 'add', replica });
const send = (replica: number): CartAction => ({ type: 'send', replica });

export default definePiece({
  ...listing,
  figureTitle: 'One cart, two replicas',
  engine: cartEngine,
  runs: {
    'version-vectors': {
      title: 'Concurrent writes',
      config: { lag: 0 },
      configSchema,
      script: {
        milk: [add(A)],
        eggs: [send(A), add(B)],
        replaced: [send(B)],
        concurrent: [add(A), add(A), add(B)],
        siblings: [send(B)],
        merged: [{ type: 'merge', replica: A }],
        end: [send(A)],
      },
      phases: { 'one after the other': 0, concurrent: 5, merge: 'merged' },
      opening: {
        from: 'concurrent',
        prompt:
          'Replica A has added tea and jam, while B added rice. Which items survive when they exchange carts?',
        buttonLabel: 'Exchange the carts',
      },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/lose-an-item/' },
      storyPause: 'siblings',
      poster: 'end',
    },
    'version-vectors-slow-clock': {
      title: 'A slow clock',
      summary: 'With a slow clock, last write wins discards a write that conflicts with no other.',
      config: { lag: 5 },
      configSchema,
      script: { sent: [add(A), add(A), add(A), add(A), send(A)], lost: [add(B)], end: [send(B)] },
      poster: 'lost',
    },
  },
  pars,
  games: [
    {
      id: 'lose-an-item',
      title: 'Lose a write without a conflict',
      goal: 'Make last write wins lose an item, without ever creating siblings.',
      rules:
        'Use the buttons to add items and send carts, in at most six moves. Siblings arise when two carts meet and each has a write that the other lacks.',
      initialCaption:
        'Both carts are empty. Each move takes one second, and B’s clock is 5 s slow.',
      config: { lag: 5 },
      isWon: (state) =>
        !hasSiblings(state) && [A, B].some((replica) => listLost(state, replica).length > 0),
      refusalReason(state) {
        if (hasSiblings(state)) return 'You have created siblings.';
        return state.log.length >= MAX_GAME_MOVES ? 'You have used all six moves.' : null;
      },
      goalPhrase: { imperative: 'Lose an item', past: 'Lost an item' },
      lesson:
        'Under last write wins, a slow clock can lose a write that came after all the others.',
      explanation:
        'B had seen A’s cart, but its clock was 5 s slow, so its newer write got an older timestamp. Version vectors use no clock, and kept the item.',
      shareText: (state) => `🛒 ${listLost(state, B).join(' ')} ❌`,
    },
  ],
  check: {
    coverage: 'default-run',
    reference: 'the npm package delta-crdts',
    result:
      'The multi-value register and the last-write-wins register of delta-crdts 0.10.3 hold the same carts at both replicas after every step of both presets, with either clock.',
    limits:
      'The package does not check the vectors themselves, which were tested on the example in the Dynamo paper. Each replica has one client, and items are never removed.',
  },
});
