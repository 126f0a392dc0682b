import { SITE_INVOCATIONS } from '../invocations.ts';
import { observeExport } from '../observe-export.ts';
import { observeServe } from '../observe-serve.ts';
import { formatJsonLines } from './json-lines.ts';

/** Runs a line of `SITE_INVOCATIONS` with a checkout's code and built site. */
export const observeCommand = (checkout: string, line: string): Promise<object> =>
  line.startsWith('serve') ? observeServe(checkout, line) : observeExport(checkout, line);

export async function record(checkout: string): Promise<string> {
  const outcomes: Record<string, object> = {};
  for (const line of SITE_INVOCATIONS) outcomes[line] = await observeCommand(checkout, line);
  return formatJsonLines(outcomes);
}
