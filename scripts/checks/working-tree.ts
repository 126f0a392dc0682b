import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SOURCE_FILE } from './import-graph.ts';

/** Files in which the working tree differs from a base. */
export interface Changes {
  /** Name of the base, such as `origin/main`. */
  readonly base: string;
  /** Added, edited and deleted files. A renamed file has both its paths. */
  readonly paths: readonly string[];
}

/** Runs Git, and returns its output; `null` if it fails. */
function git(root: string, ...args: readonly string[]): string | null {
  const options = { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 } as const;
  const { status, stdout } = spawnSync('git', args, options);
  return status === 0 ? stdout.trim() : null;
}

const splitPaths = (output: string | null): readonly string[] =>
  (output ?? '').split('\0').filter(Boolean);

/**
 * Lists the files that changed since `HEAD` forked from a base, committed or not. The default base
 * is the upstream branch, or `HEAD` if there is none. Throws an `Error` for an unusable base.
 */
export function readChanges(root: string, requestedBase?: string): Changes {
  if (git(root, 'rev-parse', 'HEAD') === null)
    throw new Error('Changes are found with Git, but this is not a Git checkout. Run test:all.');
  const base = requestedBase ?? git(root, 'rev-parse', '--abbrev-ref', '@{upstream}') ?? 'HEAD';
  const fork = git(root, 'merge-base', '--end-of-options', base, 'HEAD');
  if (fork === null)
    throw new Error(
      `“${base}” is not a commit that shares history with HEAD. Pass a branch or a commit, such as main or HEAD~3. In a shallow clone, fetch it first.`,
    );
  const tracked = git(root, 'diff', '--name-only', '--no-renames', '-z', fork);
  const untracked = git(root, 'ls-files', '--others', '--exclude-standard', '-z');
  return { base, paths: [...splitPaths(tracked), ...splitPaths(untracked)] };
}

/** Reads the source files that Git does not ignore, by path. */
export function readSources(root: string): ReadonlyMap<string, string> {
  const paths = splitPaths(
    git(root, 'ls-files', '--cached', '--others', '--exclude-standard', '-z'),
  ).filter((path) => SOURCE_FILE.test(path) && existsSync(join(root, path)));
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}
