import { type CommandGroup, loadCommandGroup } from '#catalog/commands.ts';
import type { CliCommand } from '#core/command.ts';

export interface Commands {
  readonly groups: readonly CommandGroup[];
  /** Commands that belong to no topic. */
  readonly general: readonly CliCommand[];
}

const GENERAL_COMMANDS: ReadonlyMap<string, () => Promise<CliCommand>> = new Map([
  ['list', async () => (await import('./scenarios.ts')).listCommand],
  ['run', async () => (await import('./scenarios.ts')).runCommand],
  ['explore', async () => (await import('./scenarios.ts')).exploreCommand],
  ['open', async () => (await import('./open.ts')).openCommand],
  ['read', async () => (await import('./read.ts')).readCommand],
]);
/** First arguments that the program handles without any `CliCommand`. */
const BUILT_IN = ['serve', 'export', '--version'];

/**
 * Loads the commands that a command line with this first argument needs. Only the help and the
 * message for an unknown command need all of them, which takes seconds.
 */
export async function loadCommands(firstArgument = ''): Promise<Commands> {
  if (BUILT_IN.includes(firstArgument)) return { groups: [], general: [] };
  const command = await GENERAL_COMMANDS.get(firstArgument)?.();
  if (command) return { groups: [], general: [command] };
  const group = await loadCommandGroup(firstArgument);
  if (group) return { groups: [group], general: [] };
  const { articleTopics } = await import('#catalog/article-topics.ts');
  const groups = await Promise.all(
    articleTopics.map(async (topic) => ({ topic, commands: (await topic.commands?.()) ?? [] })),
  );
  return {
    groups: groups.filter(({ commands }) => commands.length > 0),
    general: await Promise.all(Array.from(GENERAL_COMMANDS.values(), (load) => load())),
  };
}
