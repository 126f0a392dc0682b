import { createScriptedCourse } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  type EnemyConfig,
  type EnemyState,
  enemyCourse,
  enemyEngine,
  isReading,
  READ_STAGES,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: EnemyState };

const TITLES = { snapshot: 'Cached permissions', token: 'With a token', latest: 'Latest revision' };

const RUN = {
  configSchema,
  describeConfig: ({ consistency, savesSecret }: EnemyConfig) => ({
    title: `${TITLES[consistency]}, ${savesSecret ? 'new' : 'old'} text`,
    summary: 'Ben opens a document after he has been removed from its team.',
  }),
  course: enemyCourse,
  labels: {
    removed: ({ state }: AtFrame) => state.revision === 2,
    opened: ({ state }: AtFrame) => state.read !== null,
    end: ({ state }: AtFrame) => !enemyCourse(state),
  },
  phases: { 'Ada’s changes': 0, 'Ben reads': 'opened' },
  poster: 'end',
};

const READ = Object.keys(READ_STAGES).map(() => ({ type: 'read' }) as const);
const readTwice = createScriptedCourse([
  ...READ,
  { type: 'remove' },
  { type: 'save' },
  ...READ,
] as const);

export default definePiece({
  ...listing,
  figureTitle: 'A check after a removal',
  engine: enemyEngine,
  runs: {
    'new-enemy-member': {
      ...RUN,
      title: 'Before and after a removal',
      config: { consistency: 'snapshot', savesSecret: true },
      course: (state, context) => (isReading(state) ? { type: 'read' } : readTwice(state, context)),
      labels: {
        allowed: ({ state }) => state.read?.stage === READ_STAGES.answered,
        removed: RUN.labels.removed,
        opened: ({ state }) => state.read?.isSecret === true,
        end: ({ state }) => state.read?.isSecret === true && !isReading(state),
      },
      phases: { 'Ben reads': 0, changes: 'removed', 'Ben reads again': 'opened' },
      opening: {
        from: 6,
        prompt:
          'Ada has removed Ben from the team, and then added a secret to its document. Can Ben read the secret?',
        buttonLabel: 'Follow the check',
      },
      expectedViolations: ['no-leak'],
      next: { buttonLabel: 'Use a token', scenario: 'new-enemy-token', from: 1 },
    },
    'new-enemy': {
      ...RUN,
      title: TITLES.snapshot,
      config: { consistency: 'snapshot', savesSecret: true },
      opening: {
        from: 'removed',
        prompt:
          'Ada has removed Ben from the team. If she now adds a secret to its document, can Ben read it?',
        buttonLabel: 'Show what happens',
      },
      expectedViolations: ['no-leak'],
      next: { buttonLabel: 'Use a token', scenario: 'new-enemy-token', from: 1 },
    },
    'new-enemy-token': {
      ...RUN,
      title: TITLES.token,
      summary: 'The document’s token forces a check at a revision that includes the removal.',
      config: { consistency: 'token', savesSecret: true },
    },
    'new-enemy-old-text': {
      ...RUN,
      title: 'With a token, old text',
      summary: 'A token does not stop Ben from reading text that he could already read.',
      config: { consistency: 'token', savesSecret: false },
    },
  },
  check: {
    coverage: 'none',
    result:
      'A test runs all 12 orders of removal, saving, refresh and read in which the removal precedes the saving. Two orders leak the secret without a token, and none leaks it with a token.',
    limits:
      'SpiceDB was not run. The model has one cache, and does not cover permission changes that are applied out of order.',
  },
});
