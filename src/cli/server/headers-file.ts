/** A path, or the start of one, and the headers of what lies there. */
export interface HeaderRule {
  /** As written: `/embed/*`, or a path that is the whole of it. */
  readonly pattern: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
}

/**
 * Reads the `_headers` file that static hosts understand: a path, then its headers indented.
 * Throws naming the line that is neither.
 */
export function parseHeaders(text: string): readonly HeaderRule[] {
  const rules: { pattern: string; headers: [string, string][] }[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const trimmed = line.trim();
    if (!trimmed || trimmed.startsWith('#')) continue;
    if (/^\//.test(line)) rules.push({ pattern: trimmed, headers: [] });
    else {
      const [, name, value] = /^([\w-]+):\s*(.+)$/.exec(trimmed) ?? [];
      const rule = rules.at(-1);
      if (!rule || !name || !value || line === trimmed) {
        throw new Error(`Line ${i + 1} of _headers is no path and no header: ${trimmed}`);
      }
      rule.headers.push([name, value]);
    }
  }
  return rules;
}

export function matchesPath({ pattern }: HeaderRule, path: string): boolean {
  return pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : path === pattern;
}

/**
 * Returns the headers of a path, by lower-case name. Repeats within a rule are joined. Between
 * rules Netlify takes the last and Cloudflare joins them; this site's rules work with both.
 */
export function resolveHeaders(
  rules: readonly HeaderRule[],
  path: string,
  host: 'netlify' | 'cloudflare' = 'netlify',
): ReadonlyMap<string, string> {
  const resolved = new Map<string, string>();
  for (const rule of rules.filter((r) => matchesPath(r, path))) {
    const ruleHeaders = new Map<string, string>();
    const add = (to: Map<string, string>, name: string, value: string) => {
      const before = to.get(name);
      to.set(name, before === undefined ? value : `${before}, ${value}`);
    };
    for (const [name, value] of rule.headers) add(ruleHeaders, name.toLowerCase(), value);
    for (const [name, value] of ruleHeaders) {
      if (host === 'cloudflare') add(resolved, name, value);
      else resolved.set(name, value);
    }
  }
  return resolved;
}
