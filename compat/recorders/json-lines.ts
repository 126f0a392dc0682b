/** Formats an object as JSON with one line for each entry. */
export function formatJsonLines(entries: object): string {
  const lines = Object.entries(entries).map(
    ([key, value]) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`,
  );
  return `{\n ${lines.join(',\n ')}\n}`;
}
