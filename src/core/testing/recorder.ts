import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';

/** Loads a package that only a recorder uses, from the directory in the first argument. */
export function loadReference<Exports>(
  name: string,
  subpath = '',
): { exports: Exports; version: string } {
  const folder = process.argv[2];
  if (!folder) throw new Error(`Install ${name} in an empty directory, and pass that directory.`);
  const manifest = readFileSync(resolve(folder, 'node_modules', name, 'package.json'), 'utf8');
  return {
    exports: createRequire(resolve(folder, 'package.json'))(name + subpath),
    version: `${name} ${JSON.parse(manifest).version}`,
  };
}

/** Writes a recording with one run on each line. */
export function writeRecording(url: URL, version: string, runs: readonly object[]): void {
  const lines = runs.map((run) => JSON.stringify(run)).join(',\n');
  mkdirSync(new URL('.', url), { recursive: true });
  writeFileSync(url, `{"version":${JSON.stringify(version)},"runs":[\n${lines}\n]}\n`);
}
