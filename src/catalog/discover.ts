/** One export of each module, by the module’s path relative to this folder. */
export type Modules<Value> = Readonly<Record<string, Value>>;

/**
 * Equivalent of `import.meta.glob` for plain Node, which runs the commands, scripts and tests.
 * Callers use it where `import.meta.env` is undefined; bundlers drop that branch.
 */
export function listImporters<Value>(
  pattern: string,
  name = 'default',
): Modules<() => Promise<Value>> {
  const paths = process
    .getBuiltinModule('node:fs')
    .globSync(pattern, { cwd: import.meta.dirname })
    .map((path) => path.replaceAll('\\', '/'));
  return Object.fromEntries(
    paths.map((path) => [path, async () => (await import(/* @vite-ignore */ path))[name]]),
  );
}

/** The same for an eager `import.meta.glob`. */
export async function importExports<Value>(
  pattern: string,
  name = 'default',
): Promise<Modules<Value>> {
  const importers = Object.entries(listImporters<Value>(pattern, name));
  const entries = importers.map(async ([path, load]) => [path, await load()]);
  return Object.fromEntries(await Promise.all(entries));
}
