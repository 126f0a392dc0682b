import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  isCaughtUp,
  type SnapshotConfig,
  type SnapshotState,
  snapshotEngine,
} from './engine.ts';
import listing from './listing.ts';
import { snapshotCourse } from './schedule.ts';

type AtFrame = { readonly state: SnapshotState };

const RUN = {
  configSchema,
  describeConfig: ({ deduplicates, writesBefore }: SnapshotConfig) => ({
    title: `${deduplicates ? 'Drop' : 'Keep'} changed rows, ${writesBefore} of 3 writes first`,
    summary: 'A connector copies a table while an application updates and deletes rows.',
  }),
  course: snapshotCourse,
  labels: {
    selected: ({ state }: AtFrame) => state.chunk !== null,
    marked: ({ state }: AtFrame) => state.log.includes('high'),
    applied: ({ state }: AtFrame) => state.log[state.position] === 'high',
    end: ({ state }: AtFrame) => isCaughtUp(state),
  },
  phases: { 'select a chunk': 0, 'read the log': 'marked' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Copying a table during writes',
  engine: snapshotEngine,
  runs: {
    'dblog-snapshot-drop': {
      ...RUN,
      title: 'Drop changed rows',
      summary: 'The connector drops every selected row that changed between the watermarks.',
      config: { deduplicates: true, writesBefore: 1 },
      isNarrated: true,
      opening: {
        from: 'marked',
        prompt:
          'Rows 2 and 3 changed after the connector selected its chunk. Will the sink end up equal to the source?',
        buttonLabel: 'Apply the log',
      },
      next: { buttonLabel: 'Keep the whole chunk', scenario: 'dblog-snapshot', from: 6 },
    },
    'dblog-snapshot': {
      ...RUN,
      title: 'Keep the whole chunk',
      config: { deduplicates: false, writesBefore: 1 },
      opening: {
        from: 'marked',
        prompt:
          'Rows 2 and 3 changed after the connector selected its chunk. Will the sink be correct in the end?',
        buttonLabel: 'Fill the sink',
      },
      next: { buttonLabel: 'Drop changed rows', scenario: 'dblog-snapshot-drop', from: 6 },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the log and the selected rows',
    reference: 'PostgreSQL 15',
    result:
      'We ran all 20 orders of events on PostgreSQL 15.18. Each time, its log and its SELECT result matched the figure. With changed rows dropped, the figure’s sink always equals PostgreSQL’s final table.',
    limits:
      'Only the database was real: neither DBLog nor Debezium was run. The figure has one chunk, and no transaction overlaps another.',
  },
});
