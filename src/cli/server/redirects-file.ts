/** A rule of `_redirects`, the file that static hosts read. */
export interface RedirectRule {
  /** The whole path, in which `:name` stands for one folder's or file's name: `/posters/:topic/:frame`. */
  readonly from: string;
  /** The new path, with the same names. */
  readonly to: string;
}

/** Reads `_redirects`. Throws naming the line that is no rule. */
export function parseRedirects(text: string): readonly RedirectRule[] {
  return text.split('\n').flatMap((line, i) => {
    if (!line.trim() || line.startsWith('#')) return [];
    const [, from, to] = /^(\/\S*) (\/\S*) 301$/.exec(line) ?? [];
    if (!from || !to) throw new Error(`Line ${i + 1} of _redirects is no rule: ${line}`);
    return [{ from, to }];
  });
}

/** A regular expression for the paths that a rule matches, each `:name` a group of that name. */
export function toPattern({ from }: RedirectRule): string {
  const escaped = from.replaceAll('.', '\\.');
  return `^${escaped.replaceAll(/:([a-z]+)/g, '(?<$1>[^/]+)')}$`;
}

/** The path to which the first matching rule leads, or `null`. */
export function resolveRedirect(rules: readonly RedirectRule[], path: string): string | null {
  for (const rule of rules) {
    const match = new RegExp(toPattern(rule)).exec(path);
    if (match) return rule.to.replaceAll(/:([a-z]+)/g, (_, name) => match.groups![name]!);
  }
  return null;
}
