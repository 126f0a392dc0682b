import * as v from 'valibot';
import { type AnyScenario, loadConfig } from './engine.ts';
import { FILE_LIMITS, LINK_VERSION, type OpenedLink, openRunText } from './link.ts';
import { describeExcess } from './size-limit.ts';

/** A file that “Export run as JSON” has saved, in this release or an earlier one. */
export interface RunFile {
  /** Id of the scenario. */
  readonly scenario: string;
  /** Number of the frame that was shown. */
  readonly frame: number;
  /** The run, as a link holds it. */
  readonly text: string;
  /** Name of the view that was open; absent for the picture. */
  readonly show?: string;
}

/** Maximum size of a run file: ten times the largest run of any figure. */
export const MAX_RUN_FILE_BYTES = 16e6;

const RunFileSchema = v.object({
  lockstep: v.literal(LINK_VERSION),
  scenario: v.pipe(v.string(), v.regex(/^[\w-]{1,60}$/)),
  frame: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  text: v.string(),
  show: v.exactOptional(v.string()),
});

/** Tests whether a text starts like an exported run. The first 100 characters suffice. */
export const hasRunFileHeader = (start: string): boolean => /^\s*\{\s*"lockstep"\s*:/.test(start);

/** Throws an `Error`, worded for the reader, if the size exceeds `MAX_RUN_FILE_BYTES`. */
export function assertRunFileSize(bytes: number): void {
  if (bytes <= MAX_RUN_FILE_BYTES) return;
  throw new Error(
    `${describeExcess('The file', bytes, MAX_RUN_FILE_BYTES)} No exported run is that large.`,
  );
}

/** Parses an exported run. Throws an `Error` that names the cause if the text is none. */
export function parseRunFile(text: string): RunFile {
  assertRunFileSize(text.length);
  const json = parseJson(text);
  const version = (json as { readonly lockstep?: unknown } | null)?.lockstep;
  if (version === undefined) throw new Error(NO_RUN);
  if (typeof version === 'number' && version > LINK_VERSION) {
    throw new Error(
      `The file has format ${version}, and this release reads up to format ${LINK_VERSION}. It was saved by a newer one.`,
    );
  }
  const parsed = v.safeParse(RunFileSchema, json);
  if (parsed.success) return parsed.output;
  const field = v.getDotPath(parsed.issues[0]);
  throw new Error(`The file is damaged: its field “${field}” is missing or wrong.`);
}

const NO_RUN = 'The file is no exported run. Figures save one by “Export run as JSON”, under More.';

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(
      hasRunFileHeader(text) ? 'The file is damaged or cut short: it is not whole JSON.' : NO_RUN,
    );
  }
}

/** Returns the message for a file whose scenario does not exist. */
export const describeMissingScenario = (id: string): string =>
  id.startsWith('local')
    ? 'The run was made from another file, which this one does not hold. Open that file in its figure again.'
    : `The run is of the scenario “${id}”, which this release does not have.`;

/**
 * Replays the run of a file. Rejects with an `Error` that names the cause if its text is damaged or
 * one of its actions is illegal.
 */
export async function openRunFile(definition: AnyScenario, file: RunFile): Promise<OpenedLink> {
  const scenario = await loadConfig(definition);
  try {
    return await openRunText(scenario, file.text, String(file.frame), { limits: FILE_LIMITS });
  } catch (error) {
    throw new Error(`The run in the file cannot be played: ${(error as Error).message}`);
  }
}
