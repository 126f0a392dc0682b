import type { Answer } from '#paste/reading.ts';
import type { Line } from '../engine/program.ts';

/** Line of the model, with its origin in the text. */
export interface Step {
  readonly line: Line;
  /** Number of the text line; `null` for an answer that the end of the handler implies. */
  readonly at: number | null;
  /** Wording of the reader, where it differs from the model's. */
  readonly label?: string;
  /** Whether the write adds to a value, so that no unique index can guard it. */
  readonly isIncrement?: boolean;
  /** Position among the phrases of a line in words. */
  readonly phraseIndex?: number;
}

/** Part of the text that the model does not cover. */
export interface Doubt {
  readonly at: number;
  readonly question: string;
  /** Whether it can only add faults, and never prevent a second charge. */
  readonly isAdditive?: true;
  /** Keys in `OVERRIDES` that answer the question; absent if only a change of the text does. */
  readonly options?: readonly string[];
  /** Whether the line can have meanings besides its options. */
  readonly isOpenEnded?: boolean;
  /** Phrase in doubt and its position, in a line of words. */
  readonly phrase?: string;
  readonly phraseIndex?: number;
}

/** Answer without its annotations, and the numbers of the lines that hold the fault. */
export type Report = Omit<Answer, 'lines'> & { readonly causes?: readonly number[] };

export const NO_ANSWER = { summary: null, advice: [], facts: {}, visualization: null };

/** Result of parsing a handler. */
export interface HandlerText {
  readonly steps: Step[];
  readonly doubts: Doubt[];
  /** Conditions that the text does not show, as sentences. */
  readonly assumptions: string[];
  /** Remarks on text lines by number, shown instead of a step's label. */
  readonly notes: Map<number, string>;
}

export const createHandlerText = (): HandlerText => ({
  steps: [],
  doubts: [],
  assumptions: [],
  notes: new Map(),
});

/** Meanings that a comment `is: …` gives to its line; `null` for none. */
export const OVERRIDES: Readonly<Record<string, Line | null>> = {
  nothing: null,
  'other path': null,
  charge: 'charge',
  'charge with key': 'charge!',
  save: 'order',
  'save once': 'order!',
  'look for key': 'find',
  'look for order': 'find-order',
  'save key': 'key',
  send: 'publish',
  outbox: 'event',
  begin: 'begin',
  commit: 'commit',
  answer: 'answer',
};
const OVERRIDE = new RegExp(` ?(?://|#) ?is: ?(${Object.keys(OVERRIDES).join('|')})$`);

/** Returns the key in `OVERRIDES` that a text line ends with. */
export const findOverride = (text: string): string | undefined => OVERRIDE.exec(text)?.[1];

/** Replaces the override of a text line; an empty name removes it. */
export const setOverride = (text: string, name: string, mark = '//'): string =>
  `${text.trimEnd().replace(OVERRIDE, '')}${name && ` ${mark} is: ${name}`}`;

export const askMeaning = (at: number, text: string): Doubt => ({
  at,
  question: `What does line ${at} do: “${text.trim().slice(0, 60)}”?`,
  options: ['nothing', 'save', 'save once', 'send', 'charge', 'save key'],
});

/** Lists what the model takes for granted about a line that the reader has named. */
export function listConditions(line: Line, place: string): readonly string[] {
  if (line === 'key' || line === 'order-key')
    return [`What ${place} saves has a unique index, and a duplicate ends the attempt.`];
  if (line === 'order!')
    return [`A repeat of ${place} adds no row: it updates, or meets a unique index.`];
  return line === 'charge!'
    ? [`The key of ${place} is the same on every retry, and no other payment has it.`]
    : [];
}
