import { BadInput, type CliCommand } from '#core/command.ts';
import { createLinkParameters } from '#core/link.ts';
import { findLinkObstacle } from '#core/link-check.ts';
import { runToEnd } from '#core/slices.ts';
import { createMainRun, getBranch, openRun, openTimeline } from '#core/timeline.ts';
import { readTextFile } from '../command-file.ts';
import { cleanText } from '../text.ts';
import { createGameAnswer } from './answer.ts';
import { formatError, listErrors, tryPlay } from './errors.ts';
import { type Game, MAX_GAME_BYTES, type Notation } from './game.ts';
import { NotationError } from './statements.ts';

/** Creates a site-relative link to the last legal move; `null` if the run is too large. */
export function createGameLink(
  topic: string,
  { scenario, deviations, moves, lastFrame = moves.length }: Game,
): string | null {
  if (!scenario) return null;
  const timeline = openRun(openTimeline(scenario), { ...createMainRun(scenario), deviations });
  const branch = getBranch(timeline, timeline.nextId - 1);
  const parameters = createLinkParameters(branch, lastFrame, scenario.seed);
  if (findLinkObstacle(branch.run, [scenario])) return null;
  return `/embed/${topic}/${scenario.id}/?${parameters}`;
}

function describeNotation({ verbs, rules }: Notation): string {
  const examples = new Set(Object.values(verbs).map(([, example]) => example));
  const lines = [`board 3 members, without ${rules[0]}`, 'members: A, B, C', ...examples];
  return `\nExample lines:\n  ${lines.join('\n  ')}\n\nThe first two lines are optional. Refer to a server by its number, letter or name.\nA comment starts with #. To introduce a bug, name it after "without" in the first line. The bugs are: ${rules.join(', ')}.\n`;
}

/** Runs the steps of a text. `reportMoves` gives the output field `moves`. Throws `BadInput`. */
export function playText<Result extends Game, Move>(
  notation: Notation<Result>,
  reportMoves: (game: Result) => readonly Move[],
  text: string,
  site = 'http://localhost:4321',
) {
  const { lines } = cleanText(text);
  const game = tryPlay(notation, lines);
  if (game instanceof NotationError) {
    const errors = runToEnd(listErrors(notation, lines, game));
    throw new BadInput(errors.map((error) => formatError(error, ' ')).join('\n'));
  }
  const { summary, advice } = runToEnd(createGameAnswer(notation, lines, game));
  const { refused, names } = game.report();
  const facts: Result['facts'] = game.facts;
  const path = createGameLink(notation.topic, game);
  return {
    output: {
      moves: reportMoves(game),
      refused,
      ...facts,
      link: path && `${site.replace(/\/+$/, '')}${path}`,
      says: summary,
      advice,
      names,
    },
    passed: refused === null && game.outcome.violationLine === null,
  };
}

/** Creates a topic's `play` command, which calls `playText`. */
export const createPlayCommand = <Result extends Game>(
  notation: Notation<Result>,
  reportMoves: (game: Result) => readonly object[],
): CliCommand => ({
  name: 'play',
  summary: 'Run the steps in a text file, and report the result of each step.',
  helpFooter: describeNotation(notation),
  arguments: [
    { name: 'game', summary: 'text file with one step per line, or - for standard input' },
  ],
  options: [
    {
      flag: '--site',
      value: 'address',
      summary: 'base URL for the link in the output (default: http://localhost:4321)',
    },
  ],
  async run(input, context) {
    const text = await readTextFile(context, input.arguments.game!, MAX_GAME_BYTES);
    return playText(notation, reportMoves, text, input.options.site as string | undefined);
  },
});
