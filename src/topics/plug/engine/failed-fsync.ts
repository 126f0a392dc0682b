import type { CourseContext } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';

/** Engine for one page in Linux's page cache, over a disk that fails one write (ext4 and XFS). */

export type CacheOperation = 'write' | 'fsync' | 'read' | 'evict';
type Content = 'old' | 'new';

export interface CacheState {
  /** Page in the cache; `null` after its eviction. */
  readonly cache: Content | null;
  readonly isDirty: boolean;
  readonly disk: Content;
  readonly hasFailed: boolean;
  readonly history: readonly {
    readonly operation: CacheOperation;
    readonly result: 'ok' | 'success' | 'error' | Content;
  }[];
}

type Effect = Partial<CacheState> & Pick<CacheState['history'][number], 'result'>;

const defineOperation = (
  operation: CacheOperation,
  label: string,
  getEffect: (state: CacheState) => Effect,
) => ({
  label: () => label,
  apply(state: CacheState) {
    const { result, ...changes } = getEffect(state);
    const history = [...state.history, { operation, result }];
    return { state: { ...state, ...changes, history }, events: [{ kind: result }] };
  },
});

function fsync({ isDirty, hasFailed, cache }: CacheState): Effect {
  if (!isDirty) return { result: 'success' };
  // The page is marked clean whether or not its write succeeds.
  if (!hasFailed) return { isDirty: false, hasFailed: true, result: 'error' };
  return { isDirty: false, disk: cache!, result: 'success' };
}

/** Tests whether the last operation was a read that missed the cache. */
export const isReadFromDisk = ({ history }: CacheState): boolean =>
  history.at(-1)?.operation === 'read' &&
  history.findLast(({ operation }, i) => operation !== 'fsync' && i < history.length - 1)
    ?.operation === 'evict';

function caption(state: CacheState): string {
  const last = state.history.at(-1);
  switch (last?.operation) {
    case undefined:
      return 'A file of one old page, marked 1. The disk under it is about to fail one write.';
    case 'write':
      return state.hasFailed
        ? 'The program writes the page again, from its own copy. Now Linux has something to write.'
        : 'The program writes the new page, marked 2. It waits in memory to be written.';
    case 'fsync':
      return last.result === 'error'
        ? 'fsync sends the page to the disk, and the write fails. fsync reports the error, as it should.'
        : 'The program calls fsync, and the answer is: success.';
    case 'evict':
      return 'Later, Linux needs the memory. It drops the page, which is marked as written.';
    case 'read':
      if (!isReadFromDisk(state))
        return `The program reads the file, and gets the ${last.result} page. It comes from memory.`;
      if (last.result === 'new')
        return 'This read goes to the disk, and gets the new page. Writing it again gave fsync something to do.';
      return state.hasFailed
        ? 'The old page is back. Linux marked the new one as written when its write failed. After that, success means only “nothing left to write”.'
        : 'This read goes to the disk, and gets the old page.';
  }
}

export const failedFsyncEngine = createEngineTables<
  null,
  CacheState,
  { readonly kind: Effect['result'] }
>().engine({
  init: () => ({ cache: 'old', isDirty: false, disk: 'old', hasFailed: false, history: [] }),
  actions: {
    write: defineOperation('write', 'Write the new page', () => ({
      cache: 'new',
      isDirty: true,
      result: 'ok',
    })),
    fsync: defineOperation('fsync', 'Call fsync', fsync),
    read: defineOperation('read', 'Read the file', ({ cache, disk }) => ({
      cache: cache ?? disk,
      result: cache ?? disk,
    })),
    evict: {
      ...defineOperation('evict', 'Let Linux need the memory', () => ({
        cache: null,
        result: 'ok',
      })),
      refusal({ cache, isDirty }: CacheState) {
        if (cache === null) return 'The page is not in memory.';
        return isDirty ? 'Linux keeps a page that is still to be written.' : null;
      },
    },
  },
  events: {
    success: { mark: ['Success', 'fresh'] },
    error: { mark: ['Error', 'danger'] },
  },
  caption,
});

/** Creates a course that plays a script. After a deviation it syncs, and reads from the disk. */
export const createCacheCourse =
  (script: readonly CacheOperation[]) =>
  (state: CacheState, context: CourseContext): { type: CacheOperation } | null => {
    const scripted = context.hasDeviated ? undefined : script[context.actionCount];
    if (scripted) return { type: scripted };
    if (state.isDirty) return { type: 'fsync' };
    if (isReadFromDisk(state)) return null;
    return { type: state.cache ? 'evict' : 'read' };
  };
