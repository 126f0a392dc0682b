import { formatProgress, type Progress, parseProgress } from '../navigation/progress.ts';

/** What “Delete progress” has removed. */
interface Deleted {
  readonly progress: Progress;
  readonly isOnSyllabus: boolean;
}

/** Key in `sessionStorage`, so that Undo is offered until the tab is closed. */
const KEY = 'deleted progress';
/** Copy for a browser that blocks storage. */
let unstored: Deleted | null = null;

export function loadDeleted(): Deleted | null {
  try {
    const { progress, isOnSyllabus } = JSON.parse(sessionStorage.getItem(KEY)!);
    return { progress: parseProgress(progress), isOnSyllabus };
  } catch {
    return unstored;
  }
}

export function keepDeleted(deleted: Deleted | null): void {
  const value = deleted && { ...deleted, progress: formatProgress(deleted.progress) };
  try {
    sessionStorage.setItem(KEY, JSON.stringify(value));
    unstored = null;
  } catch {
    unstored = deleted;
  }
}
