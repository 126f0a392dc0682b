import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { BadInput, type CommandContext } from '#core/command.ts';

/** The files, standard input and clock of this process. */
export const nodeContext: CommandContext = {
  readFile: async (path) => {
    try {
      return path === '-' ? await buffer(process.stdin) : await readFile(path);
    } catch (error) {
      throw new BadInput(`Cannot read ${path}: ${describeSystemError(error)}.`);
    }
  },
  listFiles: async (path) => {
    try {
      const entries = await readdir(path, { withFileTypes: true });
      return entries.filter((e) => e.isFile()).map((e) => e.name);
    } catch (error) {
      throw new BadInput(`Cannot read the directory ${join(path)}: ${describeSystemError(error)}.`);
    }
  },
  now: () => performance.now(),
};

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'it does not exist',
  ENOTDIR: 'it is not a directory',
  EISDIR: 'it is a directory',
  EACCES: 'permission was denied',
  EADDRINUSE: 'another program does',
};

export function describeSystemError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return REASONS[code ?? ''] ?? message;
}
