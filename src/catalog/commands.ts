import type { CliCommand } from '#core/command.ts';
import type { TopicListing } from '#core/topic.ts';
import { listImporters, type Modules } from './discover.ts';

/** A topic's commands, which load without its scenarios or any other topic. */
export interface CommandGroup {
  readonly topic: TopicListing;
  readonly commands: readonly CliCommand[];
}

const commandModules: Modules<() => Promise<readonly CliCommand[]>> = import.meta.env
  ? import.meta.glob<readonly CliCommand[]>('../topics/*/cli/commands.ts', { import: 'commands' })
  : listImporters('../topics/*/cli/commands.ts', 'commands');
const listingModules: Modules<() => Promise<TopicListing>> = import.meta.env
  ? import.meta.glob<TopicListing>('../topics/*/listing.ts', { import: 'default' })
  : listImporters('../topics/*/listing.ts');

/** Loads the commands in a topic's `cli/commands.ts`; `undefined` if there is no such file. */
export async function loadCommandGroup(id: string): Promise<CommandGroup | undefined> {
  const commands = await commandModules[`../topics/${id}/cli/commands.ts`]?.();
  return commands && { topic: await listingModules[`../topics/${id}/listing.ts`]!(), commands };
}
