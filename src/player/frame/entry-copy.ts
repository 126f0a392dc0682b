/**
 * A copy of the page's entry in the history, which takes it through a reload. The entry alone does not
 * suffice: it lags behind the figures, and Chromium discards it if the address changes during a reload.
 */

const STORAGE_KEY = 'lockstep:entry';

/** Call as the page is left. */
export function keepEntryCopy(entry: unknown): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ path: location.pathname, entry }));
  } catch {
    // The storage is full or blocked, so the entry itself has to do.
  }
}

/** Source of the script that puts the copy back. It must run before any other reads the entry. */
export const RESTORE_ENTRY_SCRIPT = `try {
  const copy = JSON.parse(sessionStorage.getItem('${STORAGE_KEY}'));
  sessionStorage.removeItem('${STORAGE_KEY}');
  if (copy?.path === location.pathname && performance.getEntriesByType('navigation')[0].type === 'reload')
    history.replaceState(copy.entry, '');
} catch {}`;
