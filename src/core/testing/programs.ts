import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

type Run = (program: string, args?: readonly string[]) => string;

/** Calls `work` with a function that runs programs in a temporary directory. */
export function inTemporaryDirectory<Result>(
  work: (run: Run, directory: string) => Result,
): Result {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-'));
  try {
    return work(
      (program, args = []) => execFileSync(program, args, { cwd, encoding: 'utf8' }),
      cwd,
    );
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Returns the name and version of an installed Debian package. */
export const getPackageVersion = (name: string): string =>
  execFileSync('dpkg-query', ['--show', name], { encoding: 'utf8' })
    .trim()
    .replace(/(:\w+)?\t/, ' ');

/** Compiles a C program, and runs it with each list of arguments. Each run must print JSON. */
export const runC = (
  source: URL,
  flags: readonly string[],
  argumentLists: readonly (readonly string[])[],
): object[] =>
  inTemporaryDirectory((run) => {
    run('gcc', ['-O2', '-pthread', fileURLToPath(source), ...flags, '-o', 'program']);
    return argumentLists.map((args) => JSON.parse(run('./program', args)));
  });

/** Searches a Promela model with Spin. The model must assert its invariant only under `CHECK`. */
export const runSpin = (model: URL, constants: Readonly<Record<string, number>>) =>
  inTemporaryDirectory((run) => {
    const defines = Object.entries(constants).map(([name, value]) => `-D${name}=${value}`);
    const search = (...more: string[]) => {
      run('spin', [...defines, ...more, '-o1', '-o2', '-o3', '-a', fileURLToPath(model)]);
      run('gcc', ['-DNOREDUCE', '-DSAFETY', '-w', 'pan.c', '-o', 'pan']);
      return run('./pan', ['-E', '-n', '-w16']);
    };
    const all = search();
    return {
      states: Number(/(\d+) states, stored/.exec(all)![1]),
      transitions: Number(/(\d+) transitions/.exec(all)![1]),
      canFail: search('-DCHECK').includes('assertion violated'),
    };
  });

/** Returns the upstream version of an installed Debian package. */
export const getDebianVersion = (name: string): string =>
  execFileSync('dpkg-query', ['--show', `--showformat=\${source:Upstream-Version}`, name], {
    encoding: 'utf8',
  });

const toLines = (output: string): string[] => output.trimEnd().split('\n');

/** Compiles a C++ file, and runs it in an empty directory. Input and output are lines. */
export const runCpp = (source: URL, lines: readonly string[], ...flags: string[]): string[] =>
  inTemporaryDirectory((run, cwd) => {
    run('g++', [fileURLToPath(source), '-o', 'program', ...flags]);
    const options = { cwd, input: lines.join('\n'), encoding: 'utf8' } as const;
    return toLines(execFileSync(join(cwd, 'program'), options));
  });

/** Runs a Java source file. Input and output are lines. */
export const runJava = (source: URL, lines: readonly string[]): string[] =>
  toLines(
    execFileSync('java', [fileURLToPath(source)], { input: lines.join('\n'), encoding: 'utf8' }),
  );
