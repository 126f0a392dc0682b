import { SITE_INVOCATIONS } from '../invocations.ts';
import { observeExport } from './observe-export.ts';
import { observeServe } from './observe-serve.ts';

/** Runs a line of `SITE_INVOCATIONS` with the built site. */
export const observeCommand = (line: string): Promise<object> =>
  line.startsWith('serve') ? observeServe(line) : observeExport(line);

export async function observe(): Promise<Readonly<Record<string, object>>> {
  const outcomes: Record<string, object> = {};
  for (const line of SITE_INVOCATIONS) outcomes[line] = await observeCommand(line);
  return outcomes;
}
