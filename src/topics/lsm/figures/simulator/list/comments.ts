/** A quoted name, or a sign that may start a comment. */
const QUOTE_OR_SIGN = /(?<![^\s|=:→↦>,;()[\]{}])(?:"[^"]*"|'[^']*')|(#+|\/{2,}|-{2,})/g;
/** End of a text that a key or value has to follow. */
const NEEDS_NAME =
  /(?:[=:→↦>]|[([][^()[\]]*|\b(?:put|set|get|del|delete)|\b(?:put|set|p)\s+[^\s=:,;]+)\s*$/i;

/** Removes a comment that starts with `#`, `//` or `--`. Names such as `C#`, `i--` and `#fff` remain. */
export function removeComment(line: string): string {
  let quoteEnd = -1;
  for (const { 0: match, 1: sign, index } of line.matchAll(QUOTE_OR_SIGN)) {
    if (!sign) {
      quoteEnd = index + match.length;
      continue;
    }
    const [before, after] = [line.slice(0, index), line.slice(index + sign.length)];
    const isInWord = index !== quoteEnd && /[^\s,;)\]}]$/.test(before);
    const isName = /^\S/.test(after)
      ? isInWord || NEEDS_NAME.test(before)
      : isInWord && (sign.startsWith('#') || after.trim() === '');
    if (!isName) return before;
  }
  return line;
}
