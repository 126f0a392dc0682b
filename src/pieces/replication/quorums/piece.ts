import { definePiece } from '../../kit/piece.ts';
import { createPlannedCourse } from '../../kit/plan.ts';
import { configSchema, type QuorumAction, quorumEngine } from './engine.ts';
import listing from './listing.ts';
import { isStaleRead, type QuorumState } from './model.ts';
import pars from './pars.json' with { type: 'json' };

const WRITE_WITHOUT_C: QuorumAction = { type: 'lossy-write', replica: 2 };
const READ_FROM_A: QuorumAction = { type: 'read', isReversed: false };
const READ_FROM_C: QuorumAction = { type: 'read', isReversed: true };

/** Number of writes in a game, which keeps the search for a hint small. */
const MAX_GAME_WRITES = 3;

const GAME = {
  rules:
    'Use the buttons, with up to three writes. Just after a write, press one of its messages to lose it.',
  initialCaption: 'All three replicas hold version v0.',
  isWon: isStaleRead,
  reply: (state: QuorumState) => quorumEngine.pendingAction!(state),
  refusalReason({ sent }: QuorumState, { type }: QuorumAction): string | null {
    if (type === 'lossy-write') return 'Write first, and then lose a message.';
    return type === 'write' && sent === MAX_GAME_WRITES ? 'You have used all three writes.' : null;
  },
  goalPhrase: { imperative: 'Get a stale read', past: 'Got a stale read' },
  shareText: ({ config }: QuorumState): string => `✍️ W=${config.w} 👓 R=${config.r} ❌`,
};

export default definePiece({
  ...listing,
  figureTitle: 'One key, no leader',
  engine: quorumEngine,
  runs: {
    quorums: {
      title: 'Partition',
      config: { w: 2, r: 2 },
      configSchema,
      course: createPlannedCourse(quorumEngine, [
        WRITE_WITHOUT_C,
        READ_FROM_C,
        { type: 'cut' },
        { type: 'write' },
        { type: 'sloppy' },
        READ_FROM_A,
        { type: 'heal' },
        { type: 'handoff' },
        READ_FROM_A,
      ]),
      labels: {
        written: ({ state }) => state.last.kind === 'write',
        read: ({ state }) => state.last.kind === 'read',
        repaired: ({ state }) => state.last.kind === 'repair',
        cut: ({ state }) => state.isCut,
        refused: ({ state }) => state.last.kind === 'refused-write',
        sloppy: ({ action }) => action?.type === 'sloppy',
        stale: ({ state }) => isStaleRead(state),
        healed: ({ state }) => state.last.kind === 'heal',
        handoff: ({ state }) => state.last.kind === 'handoff',
        end: ({ state }) => state.last.kind === 'read' && state.last.version === 2,
      },
      storyPause: 'stale',
      phases: { quorums: 0, partition: 'cut', healed: 'healed' },
      expectedViolations: ['no-stale-read'],
      opening: {
        from: 'sloppy',
        prompt:
          'During a network partition, only C and two fallback nodes have stored v2. When will a read see it?',
        buttonLabel: 'Read, then heal',
      },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/miss-a-write/' },
      poster: 'end',
    },
    'quorums-one': {
      title: 'W = 1, R = 1',
      summary: 'Quorums of one replica need not overlap, so a read can miss a confirmed write.',
      config: { w: 1, r: 1 },
      configSchema,
      course: createPlannedCourse(quorumEngine, [WRITE_WITHOUT_C, READ_FROM_A, READ_FROM_C]),
      labels: { stale: ({ state }) => isStaleRead(state) },
      expectedViolations: ['no-stale-read'],
      poster: 'stale',
    },
    'quorums-failed-write': {
      title: 'A failed write',
      summary: 'A write that fails is not undone, so a later read can still return it.',
      config: { w: 2, r: 2 },
      configSchema,
      course: createPlannedCourse(quorumEngine, [
        WRITE_WITHOUT_C,
        { type: 'lose', node: 1 },
        READ_FROM_C,
        READ_FROM_A,
      ]),
      labels: { visible: ({ state }) => state.last.kind === 'read' && state.last.version > 0 },
      poster: 'visible',
    },
  },
  pars,
  games: [
    {
      ...GAME,
      id: 'miss-a-write',
      title: 'Get a stale read with W = R = 1',
      goal: 'Make a read miss a confirmed write. Writes and reads each wait for one of three replicas.',
      config: { w: 1, r: 1 },
      lesson: 'Unless R + W exceeds the number of replicas, a read can miss a confirmed write.',
      explanation:
        'One replica confirmed the write, and another answered the read. Small quorums respond sooner, but they need not overlap.',
    },
    {
      ...GAME,
      id: 'miss-a-quorum-write',
      title: 'Get a stale read with W = R = 2',
      goal: 'Make a read miss a confirmed write. Both wait for two of three replicas.',
      rules: 'You have three writes, and can cut the network.',
      config: { w: 2, r: 2 },
      lesson: 'R + W > N guarantees an overlap only if both quorums come from the same N replicas.',
      explanation:
        'The sloppy write counted a fallback node, which the read did not ask. Until the hinted handoff, only one real replica has the write.',
    },
  ],
  check: {
    coverage: 'none',
    result:
      'The table matches the formula C(N − W, R) / C(N, R) for the share of quorums that miss each other. In all runs of two writes without a sloppy quorum, a stale read is possible exactly if R + W ≤ N.',
    limits:
      'There is one key and one writer, and operations do not overlap in time. Nodes never crash, and hints never expire.',
  },
});
