import { decodeText } from '#core/decode-text.ts';
import { assertKnownOptions, type FileContent, toBytes } from '#core/options.ts';
import { playText } from '#paste/games/command.ts';
import { MAX_GAME_BYTES } from '#paste/games/game.ts';
import { reportMoves } from '../games/notation/report.ts';
import { notation } from '../games/text-game.ts';

export interface PlayOptions {
  /** Site that `link` leads to. Default: `http://localhost:4321`. */
  readonly site?: string;
}

/** Runs the steps of a text, one per line, and reports the result of each step. */
export function play(steps: FileContent, options: PlayOptions = {}) {
  assertKnownOptions(options, ['site']);
  const text = decodeText(toBytes(steps, 'The text', MAX_GAME_BYTES));
  return playText(notation, reportMoves, text, options.site).output;
}
