import * as v from 'valibot';
import { BadInput, type CommandContext } from '#core/command.ts';
import { parseJsonFile, readTextFile } from '#paste/command-file.ts';
import { isModelValue } from '#paste/corrections.ts';
import { type Model, type ModelValue, withoutGuesses } from '#paste/model.ts';
import { findMismatch } from '#paste/model-rule.ts';

const MAX_BYTES = 1e6;

type Values = Readonly<Record<string, ModelValue>>;

/** Converts a model to the command's output: its fields by key. */
export const toOutputModel = ({ fields }: Model): object =>
  Object.fromEntries(
    fields.map((field) => {
      const { key, label, value, note, error } = field;
      const form =
        field.type === 'list'
          ? {
              options: Object.fromEntries(
                field.columns.flatMap((each) =>
                  'options' in each ? [[each.key, each.options]] : [],
                ),
              ),
            }
          : {
              guessed: field.isGuess ?? false,
              ...('options' in field && { options: field.options }),
              ...('unit' in field && { unit: field.unit }),
            };
      return [key, { label, value, ...form, note, error }];
    }),
  );

const isObject = (json: unknown): json is Record<string, unknown> =>
  typeof json === 'object' && json !== null && !Array.isArray(json);

/** Reads corrections from the command's whole output, its `model`, or an object of bare values. */
export async function readModelFile(context: CommandContext, path: string): Promise<Values> {
  const json = parseJsonFile(v.unknown(), await readTextFile(context, path, MAX_BYTES), path);
  const model = isObject(json) && 'kind' in json && 'model' in json ? json.model : json;
  if (!isObject(model)) throw new BadInput(`${path} has no model. Write {"key": value}.`);
  return Object.fromEntries(
    Object.entries(model).map(([key, field]) => {
      const given = isObject(field) ? field.value : field;
      const value = typeof given === 'number' ? String(given) : given;
      if (!isModelValue(value))
        throw new BadInput(`${path}: ${key} must be a string, or a list of objects of strings.`);
      return [key, withoutGuesses(value)];
    }),
  );
}

/** Throws `BadInput` for the first correction that the model has no place for. */
export function assertCorrectionsFit(values: Values, model: Model | undefined, path: string): void {
  if (!model) throw new BadInput(`${path}: this text has no model to correct.`);
  for (const [key, value] of Object.entries(values)) {
    const field = model.fields.find((each) => each.key === key);
    const keys = model.fields.map((each) => each.key).join(', ');
    const problem = field ? findMismatch(field, value) : `The model has only: ${keys}.`;
    if (problem) throw new BadInput(`${path}: ${key} is wrong. ${problem}`);
  }
}
