import type { SlicedTask } from '#core/slices.ts';
import { type Answer, type Grammar, type LineAnnotation, markCauses } from '../reading.ts';
import type { Line } from '../text.ts';
import { formatError, type LineError, listErrors, tryPlay } from './errors.ts';
import { type Game, isMoveLine, MAX_GAME_BYTES, type Notation, type Revision } from './game.ts';
import { isSetupLine } from './setup.ts';
import { FormatError, NotationError } from './statements.ts';

const revise = (
  lines: readonly Line[],
  revisions: readonly Pick<Revision, 'line' | 'text'>[],
): readonly Line[] =>
  lines.flatMap((line) => {
    const revision = revisions.find((each) => each.line === line.number);
    return revision?.text.split('\n').map((text) => ({ ...line, text })) ?? line;
  });

/** Finds the revisions and the disabled rules that allow the refused line, and a legal replacement. */
function* findRemedies(
  notation: Notation,
  lines: readonly Line[],
  { refused, isClaimRefused, repairs, revisions = [], members, setup }: Game,
): SlicedTask<number, readonly string[]> {
  if (!refused || isClaimRefused) return [];
  const isLegal = (changed: readonly Line[]): boolean => {
    const game = tryPlay(notation, changed);
    if (game instanceof NotationError || game.members.length !== members.length) return false;
    return game.refused === null || game.refused.line > refused.line;
  };
  const advice: string[] = [];
  for (const changes of revisions) {
    yield 0.1;
    if (!isLegal(revise(lines, changes))) continue;
    advice.push(...changes.map((change) => `${change.advice}\n${change.text}`));
    break;
  }
  for (const repair of repairs) {
    yield 0.3;
    if (!isLegal(revise(lines, [{ line: refused.line, text: repair }]))) continue;
    advice.push(`To follow the rules, replace line ${refused.line} with:\n${repair}`);
    break;
  }
  const rules: string[] = [];
  for (const rule of setup.broken ? [] : notation.rules) {
    yield 0.7;
    if (isLegal([{ number: 0, text: `without ${rule}` }, ...lines])) rules.push(rule);
  }
  const [first, ...others] = rules;
  if (!first) return advice;
  const alternatives = others.length > 0 ? ` (or disable ${others.join(' or ')} instead)` : '';
  return [
    ...advice,
    `If your system does take this step, disable a rule to see the consequences. Add this line${alternatives}:\nboard without ${first}`,
  ];
}

function annotateLine(line: Line, game: Game | LineError[]): LineAnnotation {
  const annotate = (status: LineAnnotation['status'], meaning: string) => ({
    line: line.number,
    status,
    meaning,
  });
  if (Array.isArray(game)) {
    const isError = game.some((error) => error.line === line.number);
    return isError ? { ...annotate('unknown', ''), isError } : annotate('idle', 'not run');
  }
  if (isSetupLine(line)) return annotate('read', 'configuration');
  if (!isMoveLine(line)) return annotate('idle', 'a comment');
  const { refused, moves } = game;
  if (refused && line.number > refused.line) return annotate('idle', 'not run');
  const labels = moves.filter((move) => move.line === line.number).map(({ move }) => move);
  if (refused?.line === line.number) labels.push(refused.title);
  return labels.length > 0
    ? annotate('read', labels.join('; '))
    : annotate('idle', 'has no effect');
}

function summarize({ refused, outcome }: Game): string {
  if (!refused) return outcome.summary;
  const cause = `${refused.title}. ${refused.reasons.join(' ')}`;
  const violation = outcome.violationLine === null ? '' : `${outcome.summary} `;
  return `${violation}Line ${refused.line}: ${cause} The rule: ${refused.rule}`;
}

const annotateLines = (lines: readonly Line[], game: Game | LineError[]): LineAnnotation[] =>
  lines.filter(({ text }) => text !== '').map((line) => annotateLine(line, game));

export function* createGameAnswer(
  notation: Notation,
  lines: readonly Line[],
  game: Game,
): SlicedTask<number, Answer> {
  const { refused, outcome, members, notes, scenario, deviations } = game;
  const report = game.report();
  const isSizeKnown = game.setup.counts.member !== undefined;
  return {
    verdict:
      refused && outcome.violationLine === null
        ? `Line ${refused.line} ${game.isClaimRefused ? 'is false' : 'breaks a rule'}.`
        : outcome.verdict,
    isClear: !refused && outcome.violationLine === null,
    checked: ['each step against the rules, and the safety of this one run'],
    cannotShow: ['One run cannot show what other orders of messages and crashes lead to.'],
    assumptions: [
      'The text has every step of the run, in order.',
      ...(isSizeKnown ? [] : [`The members are ${members.join(', ')}.`]),
      ...(game.setup.broken ? [`The rule ${game.setup.broken} is switched off.`] : []),
    ],
    summary:
      summarize(game) +
      (isSizeKnown ? '' : ` This assumes ${members.length} members: ${members.join(', ')}.`),
    advice: [
      ...(yield* findRemedies(notation, lines, game)),
      ...notes,
      ...(scenario ? [] : ['The run was checked, but it is too large for the figure.']),
    ],
    facts: {
      members: report.members,
      names: report.names,
      moves: game.moves.length,
      refused: report.refused,
      ...game.facts,
    },
    lines: markCauses(annotateLines(lines, game), [refused?.line ?? 0, outcome.violationLine ?? 0]),
    missing: isSizeKnown
      ? []
      : [
          `The list of members, which determines the size of a majority. The check assumed the line “members: ${members.join(', ')}”.`,
        ],
    visualization: scenario && {
      scenario: scenario.id,
      config: scenario.config,
      deviations,
      frame: game.lastFrame ?? game.moves.length,
    },
  };
}

/** Creates the grammar of a notation. A text with a malformed line gets no verdict. */
export const createGameGrammar = (notation: Notation): Grammar => ({
  samples: [notation.sample],
  maxBytes: MAX_GAME_BYTES,
  recognises: (line) => notation.recognises(line),
  // The notation rejects any word that it does not know, and comments are no part of a game.
  ownPhrases: /.+/g,
  *read({ lines }) {
    const game = tryPlay(notation, lines);
    if (!(game instanceof NotationError)) return yield* createGameAnswer(notation, lines, game);
    const errors = yield* listErrors(notation, lines, game);
    return {
      summary: null,
      advice: [
        ...errors.map((error) => formatError(error, '\n')),
        'The run was not checked, because every line can affect the result. If a line is only a remark, begin it with #.',
      ],
      facts: game instanceof FormatError ? { convertedText: game.convertedText } : {},
      lines: annotateLines(lines, errors),
      missing: [],
      visualization: null,
    };
  },
});
