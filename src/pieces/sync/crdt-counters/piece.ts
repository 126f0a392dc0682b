import { definePiece } from '../../kit/piece.ts';
import { type CounterAction, counterEngine, hasConverged } from './engine.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

const [A, B, C] = [0, 1, 2];
const add = (replica: number): CounterAction => ({ type: 'add', replica });
const remove = (replica: number): CounterAction => ({ type: 'remove', replica });
const send = (from: number, to: number): CounterAction => ({ type: 'send', from, to });

export default definePiece({
  ...listing,
  figureTitle: 'Three replicas merge',
  engine: counterEngine,
  runs: {
    'crdt-counters': {
      title: 'G-Counter',
      config: { type: 'g-counter' },
      script: {
        counted: [add(A), add(A), add(B)],
        merged: [send(A, B)],
        twice: [add(C), add(A), send(B, C), send(A, C)],
        converged: [send(C, A), send(C, B)],
        repeated: [{ type: 'repeat' }],
      },
      phases: { count: 0, merge: 'merged', converge: 'twice' },
      isNarrated: true,
      opening: {
        from: 7,
        prompt:
          'C has received two of A’s three likes through B. When A sends all three, will those two count twice?',
        buttonLabel: 'Merge the counts',
      },
      next: { buttonLabel: 'Subtract a like', scenario: 'crdt-counters-pn', from: 0 },
      poster: 'repeated',
    },
    'crdt-counters-pn': {
      title: 'PN-Counter',
      summary: 'A second G-Counter counts the decrements, so that a merge does not lose them.',
      config: { type: 'pn-counter' },
      script: { counted: [add(A), add(A), send(A, B)], merged: [remove(B), send(B, A)] },
      phases: { count: 0, subtract: 'counted' },
      next: { buttonLabel: 'Try a set', scenario: 'crdt-counters-or-set', from: 0 },
      poster: 'merged',
    },
    'crdt-counters-or-set': {
      title: 'OR-Set',
      summary:
        'B removes milk while C adds it again. The add wins, because B has not seen its tag.',
      config: { type: 'or-set' },
      script: {
        shared: [add(A), send(A, B), send(A, C)],
        conflict: [remove(B), add(C)],
        gone: [send(B, A)],
        back: [send(C, A)],
        converged: [send(A, B), send(A, C)],
      },
      phases: { add: 0, conflict: 'shared', merge: 'gone' },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/spread-the-likes/' },
      poster: 'back',
    },
  },
  pars,
  games: [
    {
      id: 'spread-the-likes',
      title: 'Make three counters converge',
      goal: 'Make all three replicas show 3 likes, with as few messages as possible.',
      rules:
        'Press a Send button to send one replica’s whole state to another. Each message is one move.',
      initialCaption: 'Each replica has counted one like, and has not heard of the other two.',
      config: { type: 'g-counter', isGame: true },
      refusalReason: (_, { type }) =>
        type === 'send' ? null : 'In this game you only send states.',
      isWon: hasConverged,
      goalPhrase: { imperative: 'Sync the replicas', past: 'Synced the replicas' },
      lesson: 'A state carries every update that its replica has seen, including those of others.',
      explanation:
        'Two messages collect all likes at one replica, and two more spread them. A like that arrives twice still counts once.',
      shareText: () => '👍👍👍 3 = 3 = 3',
    },
  ],
  check: {
    coverage: 'default-run',
    reference: 'delta-crdts',
    result:
      'We repeated the three presets and 30 random runs with the library delta-crdts 0.10.3. Its G-Counter, PN-Counter, add-wins set and 2P-Set had our values at every replica after every step.',
    limits:
      'Only values were compared, because the library stores tags differently. Our set has one possible item.',
  },
});
