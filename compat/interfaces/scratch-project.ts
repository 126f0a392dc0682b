import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSite, ROOT } from '../built-site.ts';

/** Calls `use` in a temporary working directory, with the built site as `dist` and `inputs/`. */
export async function inScratchProject<Result>(use: () => Promise<Result>): Promise<Result> {
  const previous = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-'));
  try {
    // Unlike a symbolic link, a junction needs no privilege on Windows. Other systems ignore the type.
    symlinkSync(buildSite(ROOT), join(folder, 'dist'), 'junction');
    cpSync(join(ROOT, 'compat/inputs'), join(folder, 'inputs'), { recursive: true });
    process.chdir(folder);
    return await use();
  } finally {
    process.chdir(previous);
    rmSync(folder, { recursive: true });
  }
}
