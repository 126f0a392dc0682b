import type { LinuxRun } from '../../engine/testing/linux.ts';

export type RecordedProgram = Omit<LinuxRun, 'disks' | 'left' | 'counts'>;

const TRUNCATE = 'open 1 f t;write 1 10000 n';
const RENAME = 'open 1 tmp t;write 1 10000 n;close 1;rename tmp f';
const FSYNC_RENAME = 'open 1 tmp t;write 1 10000 n;fsync 1;close 1;rename tmp f';
const FSYNC_OTHER = 'open 2 g t;write 2 100 x;fsync 2';
const CALLS = {
  'truncate, write, wait': `${TRUNCATE};wait`,
  'truncate, write; another file fsynced': `${TRUNCATE};${FSYNC_OTHER}`,
  'overwrite two blocks in place, fsync': 'open 1 f -;pwrite 1 0 n;pwrite 1 8192 n;fsync 1;close 1',
  'write tmp, rename, wait': `${RENAME};wait`,
  'write tmp, rename; another file fsynced': `${RENAME};${FSYNC_OTHER}`,
  'write tmp, rename, fsync dir': `${RENAME};syncdir`,
  'write tmp, fsync, rename': FSYNC_RENAME,
  'write tmp, fsync, rename, fsync dir': `${FSYNC_RENAME};syncdir`,
};
type Title = keyof typeof CALLS;

const createProgram = (fs: LinuxRun['fs'], title: Title): RecordedProgram => ({
  title,
  fs,
  options: '',
  before: `open 0 f -;write 0 ${title.startsWith('overwrite') ? 12288 : 10000} o;close 0`,
  calls: CALLS[title],
});

/** Without a delay, a write completes before the next call, which hides races with the journal. */
const createDelayed = (title: Title, options = ''): RecordedProgram => ({
  ...createProgram('ext4', title),
  options,
  writeDelayMs: 20,
});

export const PROGRAMS: readonly RecordedProgram[] = [
  ...(['ext4', 'xfs'] as const).flatMap((fs) =>
    (Object.keys(CALLS) as Title[]).map((title) => createProgram(fs, title)),
  ),
  createDelayed('write tmp, rename; another file fsynced'),
  createDelayed('write tmp, rename, fsync dir'),
  createDelayed('write tmp, rename, fsync dir', 'dioread_lock'),
  createDelayed('write tmp, fsync, rename, fsync dir'),
];
