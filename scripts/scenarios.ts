/**
 * Prints the names that `<Figure>`, `<Point>` and `<Predict>` take.
 *
 *     npm run scenarios [topic or piece] [scenario]
 */
import { articleTopics } from '#catalog/article-topics.ts';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { BadInput } from '#core/command.ts';
import type { AnyScenario } from '#core/engine.ts';
import { labelFrames } from '#core/timeline.ts';
import { getScenario, type Topic } from '#core/topic.ts';
import { loadMainTimeline } from '#site/article/main-timeline.ts';

const formatTag = (topic: Topic, { id }: AnyScenario): string =>
  `<Figure topic="${topic.id}" scenario="${id}" />`;

function listOwners(): string[] {
  const format = ({ id, title }: Pick<Topic, 'id' | 'title'>): string =>
    `  ${id.padEnd(28)}${title}`;
  return [
    'Pieces:',
    ...pieces.map(format),
    '\nTopics:',
    ...articleTopics.map(format),
    '\nFor the scenarios of one: npm run scenarios lsm',
  ];
}

const formatTitle = ({ title, questions }: AnyScenario): string =>
  questions ? `${title} (has a question for <Predict>)` : title;

function listScenarios(topic: Topic): string[] {
  return [
    ...topic.scenarios
      .filter(({ isUnlisted }) => !isUnlisted)
      .map((scenario) => `${formatTag(topic, scenario)}\n  ${formatTitle(scenario)}`),
    `\nFor the frame labels and questions of one: npm run scenarios ${topic.id} ${topic.scenarios[0]!.id}`,
  ];
}

async function listFrames(topic: Topic, definition: AnyScenario): Promise<string[]> {
  const { scenario, branches } = await loadMainTimeline(definition);
  const { frames } = branches[0]!;
  const getCaption = ({ state, events }: (typeof frames)[number]): string =>
    scenario.engine.caption(state, events);
  const points = Object.entries(labelFrames(scenario, frames))
    .sort(([, a], [, b]) => a - b)
    .map(
      ([label, index]) =>
        `<Point frame="${label}">…</Point>\n  Frame ${index}: ${getCaption(frames[index]!)}`,
    );
  return [
    formatTag(topic, scenario),
    `  ${scenario.summary}`,
    `  Key frame: ${scenario.poster}. Kinds of figure: ${scenario.figures.join(', ')}.\n`,
    ...points,
    ...Object.entries(scenario.questions ?? {}).map(
      ([name, { text }]) => `<Predict question="${name}">…</Predict>\n  ${text}`,
    ),
  ];
}

/** Returns the lines to print. Throws `BadInput` for an unknown name. */
export async function describeScenarios(name?: string, scenario?: string): Promise<string[]> {
  if (!name) return listOwners();
  const piece = pieces.find(({ id }) => id === name);
  const owner = topics.find(({ id }) => id === (piece?.listedIn ?? name));
  if (!owner)
    throw new BadInput(`There is no topic or piece “${name}”. To list them: npm run scenarios`);
  const topic = { ...owner, scenarios: (piece ?? owner).scenarios };
  return scenario ? listFrames(topic, getScenario(topic, scenario)) : listScenarios(topic);
}

if (import.meta.main) {
  try {
    console.log((await describeScenarios(process.argv[2], process.argv[3])).join('\n'));
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}
