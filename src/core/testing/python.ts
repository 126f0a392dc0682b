import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** Runs a script with the Python in the first argument. Input and output are JSON. */
export function runPython<Output>(script: URL, input: unknown): Output {
  const python = process.argv[2];
  if (!python) throw new Error('Pass the path of a Python that has the recorded packages.');
  const options = { input: JSON.stringify(input), encoding: 'utf8' } as const;
  return JSON.parse(execFileSync(python, [fileURLToPath(script)], options));
}
