/**
 * Returns a copy of plain data in which each part that equals the same part of `previous` is that
 * earlier object. Svelte compares by identity, so it then skips those parts.
 */
export function shareUnchanged<Data>(next: Data, previous: unknown): Data {
  if (!isObject(next) || !isObject(previous) || next === previous) return next;
  const copy = (Array.isArray(next) ? [] : {}) as Record<string, unknown>;
  const keys = Object.keys(next);
  let isSame = keys.length === Object.keys(previous).length;
  for (const key of keys) {
    copy[key] = shareUnchanged(next[key], previous[key]);
    isSame &&= key in previous && copy[key] === previous[key];
  }
  return (isSame ? previous : copy) as Data;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;
