import type { CommandContext } from '#core/command.ts';
import { nodeContext } from '../context.ts';
import { runCli } from '../program.ts';

/** Runs a command line in this process, and keeps what it prints. */
export async function runCaptured(
  args: readonly string[],
  context: Partial<CommandContext> = {},
): Promise<{ readonly status: number; readonly stdout: string; readonly stderr: string }> {
  let [stdout, stderr] = ['', ''];
  const status = await runCli('lab', args, {
    context: { ...nodeContext, ...context },
    out: (text) => {
      stdout += text;
    },
    err: (text) => {
      stderr += text;
    },
  });
  return { status, stdout, stderr };
}
