import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Test input with its expected analysis. */
export interface PastedCase {
  readonly id: string;
  readonly bytes: Uint8Array;
  /** Correct conclusion, in prose. */
  readonly truth: string;
  readonly facts: Readonly<Record<string, unknown>>;
  /** Conclusions that would be wrong or harmful. */
  readonly never: readonly string[];
  /** Acceptable reply of a grammar that does not support the text, in prose. */
  readonly ifNotKnown?: string;
}

const FOLDER = '../shared/data/pastes';

/** The cases of a topic in the folder of test data beside the repository; none where it is absent. */
export function loadPastedCases(topic: string): readonly PastedCase[] {
  const index = join(FOLDER, topic, 'index.json');
  if (!existsSync(index)) {
    console.warn(`Pasted texts are not tested: there is no ${index}.`);
    return [];
  }
  const entries: readonly (PastedCase & { readonly file: string })[] = JSON.parse(
    readFileSync(index, 'utf8'),
  );
  return entries.map((each) => ({ ...each, bytes: readFileSync(join(FOLDER, topic, each.file)) }));
}
