import { type CourseContext, createScriptedCourse } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type SnapshotConfig, type SnapshotState, snapshotEngine } from './engine.ts';
import listing from './listing.ts';

const listActions = ({ changed }: SnapshotConfig) =>
  [
    { type: 'snapshot' },
    { type: 'write', first: 0, last: 0 },
    { type: 'snapshot' },
    { type: 'write', first: 0, last: changed - 1 },
    { type: 'write', first: changed - 1, last: changed - 1 },
    { type: 'delete', snapshot: 0 },
    { type: 'delete', snapshot: 1 },
  ] as const;

const at =
  (position: number) =>
  ({ index }: { readonly index: number }) =>
    index === position;

export default definePiece({
  ...listing,
  figureTitle: 'A volume and its snapshots',
  engine: snapshotEngine,
  runs: {
    'cow-snapshots': {
      title: 'Two snapshots share blocks',
      config: { changed: 5 },
      configSchema,
      describeConfig: ({ changed }) => ({
        title: `Overwriting ${changed} blocks`,
        summary: 'Two snapshots of a volume are taken and then deleted.',
      }),
      course: (state: SnapshotState, context: CourseContext) =>
        createScriptedCourse(listActions(state.config))(state, context),
      labels: {
        taken: at(1),
        copied: at(2),
        shared: at(4),
        again: at(5),
        first: at(6),
        second: at(7),
      },
      phases: { 'take S1': 0, 'take S2': 3, delete: 'first' },
      poster: 'second',
      opening: {
        from: 0,
        prompt:
          'The volume uses eight blocks. If we take two snapshots and keep writing, when is the old data freed?',
        buttonLabel: 'Take snapshots',
      },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'QEMU’s qcow2 images',
    result:
      'We ran this example and ten random sequences on a qcow2 image in QEMU 7.2. Its reference counts matched our simulation at all 207 steps.',
    limits: 'We did not compare block numbers or the space for metadata, and we did not test ZFS.',
  },
});
