import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importFile } from '#core/testing/import-file.ts';
import { buildSite } from './built-site.ts';

export type RunCommand = typeof import('../src/cli/testing/run-captured.ts').runCaptured;

/**
 * Calls `use` in a temporary working directory, which has a checkout's built site as `dist` and a
 * copy of `inputs/`. Its argument runs the checkout's commands.
 */
export async function inScratchProject<Result>(
  checkout: string,
  use: (run: RunCommand) => Promise<Result>,
): Promise<Result> {
  const { runCaptured } = await importFile(checkout, 'src/cli/testing/run-captured.ts');
  const previous = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-'));
  try {
    // Unlike a symbolic link, a junction needs no privilege on Windows. Other systems ignore the type.
    symlinkSync(buildSite(checkout), join(folder, 'dist'), 'junction');
    cpSync(join(import.meta.dirname, 'inputs'), join(folder, 'inputs'), { recursive: true });
    process.chdir(folder);
    return await use(runCaptured);
  } finally {
    process.chdir(previous);
    rmSync(folder, { recursive: true });
  }
}
