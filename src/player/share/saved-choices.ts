import type { Run } from '#core/timeline.ts';
import type { PosedQuestion } from '../ask/question.ts';
import { hashText } from './file-name.ts';
import { keepText, readKeptText } from './kept-text.ts';

/**
 * What the reader has typed and ticked in the Embed panel, by run. It is in the tab's own storage,
 * so that it survives a reload, and no other tab replaces it.
 */

export interface Choices {
  /** Title that the reader has typed; empty for the default. */
  readonly title: string;
  /** Indices of the ticked stops, ascending; `null` for the default. */
  readonly stops: readonly number[] | null;
  /** Whether slides and files also stop at the frames between the ticked ones. */
  readonly isEveryFrame: boolean;
  /** Text above the questions of the sheet; `null` for the default. */
  readonly introduction: string | null;
  /** Indices of the frames with a question, ascending. */
  readonly asked: readonly number[];
  /** Edited questions by frame index. */
  readonly questions: Readonly<Record<number, PosedQuestion>>;
}

/** What decides a run's frames, each part with the first frame that it affects. It has no input. */
type Fingerprint = readonly (readonly [frame: number, hash: string])[];

interface Entry {
  readonly run: Fingerprint;
  /** An action that the scenario would have taken too adds to these, but does not change the run. */
  readonly ownFrames: readonly number[];
  readonly choices: Choices;
}

/** Number of runs of one scenario whose choices are kept. */
const MAX_ENTRIES = 50;

/** Lists the frames of both lists, ascending. */
export const unite = (a: readonly number[], b: readonly number[]): readonly number[] =>
  [...new Set([...a, ...b])].sort((x, y) => x - y);

const getKey = ({ scenario }: Run): string => `embed-choices:${scenario}`;

const takeFingerprint = ({ seed, config, deviations }: Run): Fingerprint => [
  [0, hashText(JSON.stringify([seed, config]))],
  ...deviations.map(({ at, action }) => [at + 1, hashText(JSON.stringify(action))] as const),
];

/** Counts the frames with which two runs both begin; `Infinity` if they are the same run. */
function countCommonFrames(a: Fingerprint, b: Fingerprint): number {
  let i = 0;
  while (i < a.length && String(a[i]) === String(b[i])) i += 1;
  return Math.min(a[i]?.[0] ?? Infinity, b[i]?.[0] ?? Infinity);
}

/** Reads a scenario's entries, the latest first. */
const readEntries = (run: Run): readonly Entry[] =>
  JSON.parse(readKeptText('sessionStorage', getKey(run)) ?? '[]');

export function saveChoices(run: Run, ownFrames: readonly number[], choices: Choices): void {
  const own = takeFingerprint(run);
  const others = readEntries(run).filter((entry) => countCommonFrames(entry.run, own) < Infinity);
  const entries: readonly Entry[] = [{ run: own, ownFrames, choices }, ...others].slice(
    0,
    MAX_ENTRIES,
  );
  keepText('sessionStorage', getKey(run), JSON.stringify(entries));
}

interface Target {
  readonly run: Run;
  /** Index of the run's last frame. */
  readonly last: number;
  /** Indices of the frames that the reader's actions have caused. */
  readonly ownFrames: readonly number[];
  readonly defaultStops: readonly number[];
}

/**
 * Loads the choices for a run. A reader's run without any takes them from the run that has the most
 * frames in common with it: the ticks and questions of those frames, and then its default stops.
 */
export function loadChoices({ run, last, ownFrames, defaultStops }: Target): Choices | undefined {
  const own = takeFingerprint(run);
  const [nearest] = readEntries(run)
    .map((entry) => ({ ...entry, common: countCommonFrames(entry.run, own) }))
    .sort((a, b) => b.common - a.common);
  const isOwnRun = run.deviations.length > 0 || run.config !== undefined;
  if (!nearest || (nearest.common < Infinity && !isOwnRun)) return undefined;
  const { choices, common } = nearest;
  const isCommon = (frame: number): boolean => frame < common && frame <= last;
  const questions = Object.values(choices.questions)
    .filter(({ at }) => isCommon(at))
    .map((question) => [question.at, { ...question, reveal: Math.min(question.reveal, last) }]);
  const added = defaultStops.filter(
    (frame) =>
      !isCommon(frame) || (ownFrames.includes(frame) && !nearest.ownFrames.includes(frame)),
  );
  return {
    ...choices,
    stops: choices.stops && unite(choices.stops.filter(isCommon), added),
    asked: choices.asked.filter(isCommon),
    questions: Object.fromEntries(questions),
  };
}
