import type { AnyScenario } from '../lab/engine.ts';
import type { OpenedLink } from '../lab/link.ts';
import {
  assertRunFileSize,
  describeMissingScenario,
  hasRunFileHeader,
  openRunFile,
  parseRunFile,
} from '../lab/run-file.ts';
import { pageAddress } from './address.ts';
import type { Player } from './player.svelte.ts';

/** Whether a file begins like an exported run. */
export const isSavedRun = async (file: File): Promise<boolean> =>
  hasRunFileHeader(await file.slice(0, 100).text());

/** Opens a run that a reader has exported, or says in the figure why it cannot be opened. */
export async function openSavedRun(
  player: Player,
  file: File,
  scenarios: readonly AnyScenario[],
): Promise<void> {
  try {
    const opened = await openedFrom(file, scenarios);
    player.open({ scenario: opened.timeline.scenario, opened });
  } catch (error) {
    player.notice = (error as Error).message;
  }
}

/**
 * The run of a file, for a figure that shows these scenarios. Rejects with an `Error` in words; for
 * a run of another figure they name the page that opens it.
 */
async function openedFrom(file: File, scenarios: readonly AnyScenario[]): Promise<OpenedLink> {
  assertRunFileSize(file.size);
  const saved = parseRunFile(await file.text());
  const scenario = scenarios.find(({ id }) => id === saved.scenario);
  if (scenario) return openRunFile(scenario, saved);
  const topic = await topicOf(saved.scenario);
  if (!topic) throw new Error(describeMissingScenario(saved.scenario));
  const page = new URL(`/embed/${topic}/${saved.scenario}/`, pageAddress());
  throw new Error(`The run is of another figure. This page opens it: ${page}`);
}

/** Asks the site, since a page carries only its own topics. */
async function topicOf(scenario: string): Promise<string | undefined> {
  try {
    const answer = await fetch(new URL('/embed/scenarios.json', pageAddress()));
    const topics: Readonly<Record<string, string>> = await answer.json();
    return Object.hasOwn(topics, scenario) ? topics[scenario] : undefined;
  } catch {
    return undefined;
  }
}
