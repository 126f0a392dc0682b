/** Texts in the browser's storage. One that it refuses is kept in memory, until the page closes. */

type Area = 'localStorage' | 'sessionStorage';

const unsaved = new Map<string, string>();

export function keepText(area: Area, key: string, text: string): void {
  try {
    globalThis[area].setItem(key, text);
    unsaved.delete(key);
  } catch {
    // The storage is full, or a sandboxed frame has none.
    unsaved.set(key, text);
  }
}

export function readKeptText(area: Area, key: string): string | null {
  try {
    return unsaved.get(key) ?? globalThis[area].getItem(key);
  } catch {
    return null;
  }
}
