import * as v from 'valibot';
import { BadInput, type CommandContext } from '#core/command.ts';
import { decodeText } from '#core/decode-text.ts';
import { describeExcess } from '#core/size-limit.ts';

/** Reads a command's file as text. Throws `BadInput` past `maxBytes`, or for invalid bytes. */
export async function readTextFile(
  context: CommandContext,
  path: string,
  maxBytes: number,
): Promise<string> {
  const bytes = await context.readFile(path, maxBytes);
  // A context of the package's user may ignore the limit.
  if (bytes.length > maxBytes) throw new BadInput(describeExcess(path, bytes.length, maxBytes));
  return decodeText(bytes, path);
}

/** Parses and validates JSON. Throws `BadInput` that names the file and the first wrong value. */
export function parseJsonFile<Value>(
  schema: v.GenericSchema<unknown, Value>,
  text: string,
  path: string,
): Value {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new BadInput(`${path} is not JSON: ${(error as Error).message}`);
  }
  const parsed = v.safeParse(schema, json);
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new BadInput(
    `${path}: ${v.getDotPath(issue) ?? 'its content'} is wrong. ${issue.message}.`,
  );
}

/** Number of characters of a malformed action that an error quotes. */
const MAX_QUOTE_LENGTH = 120;

/** Quotes the scalar fields of an action. Nested values are omitted, since their depth is unlimited. */
const quoteAction = (action: unknown): string =>
  JSON.stringify(action, (key, value) => (key && value instanceof Object ? '…' : value)).slice(
    0,
    MAX_QUOTE_LENGTH,
  );

/** Validates the list `actions` of a file. Throws `BadInput` that quotes the first malformed one. */
export const parseActions = <Action>(
  schema: v.GenericSchema<unknown, Action>,
  actions: readonly unknown[],
  file: string,
): readonly Action[] =>
  actions.map((action, index) => {
    const parsed = v.safeParse(schema, action);
    if (parsed.success) return parsed.output;
    const [issue] = parsed.issues;
    const field = v.getDotPath(issue);
    const isKeyIssue = issue.type === 'strict_object' && field !== null;
    const problem = isKeyIssue
      ? `The field "${field}" is ${issue.expected === 'never' ? 'unknown' : 'missing'}`
      : `${field ? `"${field}": ` : ''}${issue.message}`;
    throw new BadInput(`${file}: actions.${index}, ${quoteAction(action)}, is wrong. ${problem}.`);
  });
