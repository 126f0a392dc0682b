import { BadInput, type CliCommand, type CommandContext } from '#core/command.ts';
import { decodeText } from '#core/decode-text.ts';
import { createLinkParameters } from '#core/link.ts';
import { findLinkObstacle } from '#core/link-check.ts';
import {
  describeMissingScenario,
  MAX_RUN_FILE_BYTES,
  openRunFile,
  parseRunFile,
} from '#core/run-file.ts';
import { getBranch } from '#core/timeline.ts';
import { findScenario } from './scenarios.ts';

interface ReplayedRun {
  readonly summary: {
    readonly topic: string;
    readonly scenario: string;
    readonly title: string;
    readonly frame: number;
    readonly caption: string;
    /** Number of the last frame. */
    readonly end: number;
  };
  /** Path of the scenario's embed page, and the parameters that open the run there. */
  readonly page: string;
  readonly parameters: URLSearchParams;
  readonly hasLink: boolean;
  readonly show: string | undefined;
}

async function replayRunFile(text: string): Promise<ReplayedRun> {
  const file = parseRunFile(text);
  const found = await findScenario(file.scenario);
  if (!found) throw new Error(describeMissingScenario(file.scenario));
  const { topic, scenario: definition } = found;
  const { timeline, branch: id, frame } = await openRunFile(definition, file);
  // The ID may have resolved to a former scenario.
  const { scenario } = timeline;
  const branch = getBranch(timeline, id);
  const { state, events } = branch.frames[frame]!;
  const parameters = createLinkParameters(branch, frame, scenario.seed);
  const hasLink = findLinkObstacle(branch.run, [scenario]) === null;
  const summary = {
    topic: topic.id,
    scenario: scenario.id,
    title: scenario.title,
    frame,
    caption: scenario.engine.caption(state, events),
    end: branch.frames.length - 1,
  };
  return {
    summary,
    page: `/embed/${topic.id}/${scenario.id}/`,
    parameters,
    hasLink,
    show: file.show,
  };
}

/** Reads and replays an exported run. Throws `BadInput`. */
export async function readRun(path: string, context: CommandContext): Promise<ReplayedRun> {
  const text = decodeText(await context.readFile(path, MAX_RUN_FILE_BYTES), path);
  try {
    return await replayRunFile(text);
  } catch (error) {
    throw new BadInput(`${path}: ${(error as Error).message}`);
  }
}

export const openCommand: CliCommand = {
  name: 'open',
  summary:
    'Replay a run that was exported from a figure as JSON, and print its link, which works while serve runs.',
  arguments: [{ name: 'file', summary: 'the file, or - for standard input' }],
  options: [
    {
      flag: '--site',
      value: 'address',
      summary: 'base URL for the link in the output (default: http://localhost:4321)',
    },
  ],
  async run(input, context) {
    const { summary, page, parameters, hasLink } = await readRun(
      input.arguments.file ?? '',
      context,
    );
    const site = String(input.options.site ?? 'http://localhost:4321').replace(/\/+$/, '');
    const address = hasLink ? `${site}${page}?${parameters}` : null;
    return { output: { ...summary, address }, passed: true };
  },
};
