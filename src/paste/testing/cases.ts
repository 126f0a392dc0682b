import { readFileSync } from 'node:fs';
import { loadRecording } from '#core/testing/recorded.ts';

/** Test input with its expected analysis. */
export interface PastedCase {
  readonly id: string;
  readonly bytes: Uint8Array;
  /** Correct conclusion, in prose. */
  readonly truth: string;
  readonly facts: Readonly<Record<string, unknown>>;
  /** Conclusions that would be wrong or harmful. */
  readonly never: readonly string[];
  /** What cannot be concluded from the text, often with a way to find out, in prose. */
  readonly ifNotKnown?: string;
}

/** Loads the cases that `index.json` lists in a topic's `paste/testing/pastes`. */
export function loadPastedCases(topic: string): readonly PastedCase[] {
  const folder = new URL(`../../topics/${topic}/paste/testing/pastes/`, import.meta.url);
  const entries = loadRecording<(PastedCase & { file: string })[]>(new URL('index.json', folder));
  return entries.map((each) => ({ ...each, bytes: readFileSync(new URL(each.file, folder)) }));
}

/** Loads a text in `paste/testing/pastes/reports`, which are modelled on public bug reports. */
export const loadReport = (topic: string, id: string): string =>
  readFileSync(
    new URL(`../../topics/${topic}/paste/testing/pastes/reports/${id}.txt`, import.meta.url),
    'utf8',
  );
