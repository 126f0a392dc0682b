/** Stable aspects of a command's JSON output: its fields, their types, and its results. */

type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Fields that are not compared: machine-dependent times and paths, and prose. */
const UNSTABLE_FIELDS =
  /(^|\.)(csv|seconds|milliseconds|\w+PerSecond|message|reason|title|summary|says|error|link|words)$/;
/** Longer lists are recorded by their length. */
const MAX_LIST_LENGTH = 12;

/** Types by field, as `levels[].bytes`. A field that has several has them all, separated by `|`. */
export function collectFieldTypes(document: Json): Readonly<Record<string, string>> {
  const types = new Map<string, Set<string>>();
  const visit = (value: Json, path: string) => {
    const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
    if (path) types.set(path, (types.get(path) ?? new Set()).add(type));
    if (Array.isArray(value)) for (const each of value) visit(each, `${path}[]`);
    else if (value && typeof value === 'object') {
      for (const [name, child] of Object.entries(value))
        visit(child, path ? `${path}.${name}` : name);
    }
  };
  visit(document, '');
  return Object.fromEntries(Array.from(types, ([path, all]) => [path, [...all].sort().join('|')]));
}

/** Flattens the compared values by path. A long or nested list yields its length. */
export function collectResults(document: Json, path = ''): Readonly<Record<string, Json>> {
  if (UNSTABLE_FIELDS.test(path)) return {};
  if (Array.isArray(document)) {
    const isFlat = document.every((value) => value === null || typeof value !== 'object');
    return isFlat && document.length <= MAX_LIST_LENGTH
      ? { [path]: document.join(' ') }
      : { [`${path}.length`]: document.length };
  }
  if (document === null || typeof document !== 'object') return { [path]: document };
  const children = Object.entries(document).map(([name, value]) =>
    collectResults(value, path ? `${path}.${name}` : name),
  );
  return Object.assign({}, ...children);
}
