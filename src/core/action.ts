import * as v from 'valibot';

/** Schema of a count or an index. */
export const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Creates the schema of a whole number from `min` to `max`, both included. */
export const integerBetween = (min: number, max: number): v.GenericSchema<number> =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

type ActionSchema<Type extends string, Entries> = v.StrictObjectSchema<
  { readonly type: v.LiteralSchema<Type, undefined> } & Entries,
  undefined
>;

/**
 * Creates the schema of one type of action: shape and ranges. Legality in a given state is checked
 * by the engine's `refusalReason`.
 */
export function actionSchema<const Type extends string>(type: Type): ActionSchema<Type, unknown>;
export function actionSchema<const Type extends string, Entries extends v.ObjectEntries>(
  type: Type,
  entries: Entries,
): ActionSchema<Type, Entries>;
export function actionSchema(type: string, entries: v.ObjectEntries = {}) {
  return v.strictObject({ type: v.literal(type), ...entries });
}

/** Deeply readonly type of the actions that a schema accepts. */
export type ActionOf<Schema extends v.GenericSchema> = Immutable<v.InferOutput<Schema>>;

export type Immutable<T> = T extends object ? { readonly [Key in keyof T]: Immutable<T[Key]> } : T;
