import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  DELETE_ID,
  type PitrConfig,
  type PitrState,
  pitrCourse,
  pitrEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: PitrState };

const RUN = {
  configSchema,
  describeConfig: ({ target, isInclusive }: PitrConfig) => ({
    title: `Stop ${isInclusive ? 'after' : 'before'} transaction ${target}`,
    summary: 'A new server restores a base backup and replays the WAL archive up to a target.',
  }),
  course: pitrCourse,
  labels: {
    backup: ({ state }: AtFrame) => state.backup !== null,
    inserted: ({ state }: AtFrame) => state.primary.position === DELETE_ID - 1,
    deleted: ({ state }: AtFrame) => state.primary.position === DELETE_ID,
    restored: ({ state }: AtFrame) => state.restored !== null,
    end: ({ state }: AtFrame) => state.outcome !== null,
  },
  phases: { insert: 0, backup: 'backup', DELETE: 'deleted', recover: 'restored' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Recovering from a DELETE',
  hidesPresets: true,
  engine: pitrEngine,
  runs: {
    pitr: {
      ...RUN,
      title: 'Stop before the DELETE',
      config: { target: 3, isInclusive: true },
      opening: {
        from: 7,
        prompt:
          'A DELETE removed three rows from both servers, and the backup has only one. Can you get all three back?',
        buttonLabel: 'Recover the rows',
      },
    },
    'pitr-too-late': {
      ...RUN,
      title: 'Replay everything',
      summary: 'A recovery that replays the whole WAL archive also repeats the DELETE.',
      config: { target: 6, isInclusive: true },
    },
    'pitr-too-early': {
      ...RUN,
      title: 'Target before the backup',
      summary: 'Recovery to a transaction ID fails if that transaction precedes the base backup.',
      config: { target: 1, isInclusive: true },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'PostgreSQL 15',
    result:
      'PostgreSQL 15.18 restores the same rows, or fails as the figure does, in all 24 recoveries: six targets, inclusive or not, from two base backups.',
    limits:
      'Transactions ran one at a time, and none ran during a backup. The figure’s target is a transaction ID; it does not model targets by time. The replica was not compared.',
  },
});
