import { formatList } from '#core/format.ts';
import type { Value } from '../../engine/values.ts';
import type { CompiledSql } from './compile.ts';

/** Choice of the parameters, keys and rows that the text leaves open. */
export interface Variant {
  /** Values picked from the parameters' `alternatives`; a missing one has its default. */
  readonly picked: Readonly<Record<string, Value>>;
  /** Parameters for which the second transaction gets other values than the first. */
  readonly differing: readonly string[];
  /** Whether the second transaction gets each column's parameters in reverse order. */
  readonly isSwapped: boolean;
  /** Whether the columns by which a row is updated are unique, although no key is declared. */
  readonly assumesKeys: boolean;
  /** Whether a column such as `post_id` is a foreign key, although none is declared. */
  readonly assumesForeignKeys: boolean;
  /** Whether the tables that are both searched and inserted into start without rows. */
  readonly startsEmpty: boolean;
}

export const BASE_VARIANT: Variant = {
  picked: {},
  differing: [],
  isSwapped: false,
  assumesKeys: true,
  assumesForeignKeys: false,
  startsEmpty: false,
};

/** Combinations of the parameters' alternatives that are run. */
export const MAX_COMBINATIONS = 16;

/** Lists the combinations of alternatives, the defaults first, up to one more than are run. */
export function listCombinations({
  alternatives,
}: CompiledSql['parameters']): readonly Variant['picked'][] {
  let combinations: readonly Variant['picked'][] = [{}];
  for (const [id, values] of alternatives)
    combinations = values
      .flatMap((value) => combinations.map((each) => ({ ...each, [id]: value })))
      .slice(0, MAX_COMBINATIONS + 1);
  return combinations;
}

/** Lists the variants that can behave differently from `base`, which is the first. */
export function listVariants({
  tables,
  parameters,
  config,
  isViable,
}: CompiledSql): readonly Variant[] {
  const { searched, canSwap } = parameters;
  const byDifference: readonly Variant[] = [
    BASE_VARIANT,
    ...(canSwap ? [{ ...BASE_VARIANT, isSwapped: true }] : []),
    ...searched.map((name) => ({ ...BASE_VARIANT, differing: [name] })),
    ...(searched.length > 1 ? [{ ...BASE_VARIANT, differing: searched }] : []),
  ];
  const byParameters = listCombinations(parameters)
    .slice(0, MAX_COMBINATIONS)
    .flatMap((picked) => byDifference.map((each): Variant => ({ ...each, picked })));
  const byKeys = tables.some(({ isKeyDoubtful }) => isKeyDoubtful)
    ? byParameters.flatMap((each) => [each, { ...each, assumesKeys: false }])
    : byParameters;
  const hasOptionalRow = tables.some(
    ({ name, mayStartEmpty }) =>
      mayStartEmpty && (!isViable || config.script!.rows.some(({ table }) => table === name)),
  );
  const byRows = hasOptionalRow
    ? [...byKeys, ...byKeys.map((each) => ({ ...each, startsEmpty: true }))]
    : byKeys;
  return tables.some(({ guessedReferences }) => guessedReferences?.length)
    ? [...byRows, ...byParameters.map((each) => ({ ...each, assumesForeignKeys: true }))]
    : byRows;
}

/** Returns a phrase such as “ with different values for id”; empty for the base variant. */
export function describeVariant({ variant, tables }: CompiledSql): string {
  const keys = tables.filter(({ isKeyDoubtful }) => isKeyDoubtful).map(({ name }) => name);
  const phrases = [
    ...(variant.isSwapped ? ['with their parameters swapped'] : []),
    ...(variant.differing.length > 0
      ? [`with different values for ${formatList(variant.differing)}`]
      : []),
    ...(variant.assumesKeys ? [] : [`without a unique key on ${formatList(keys)}`]),
    ...tables.flatMap(({ name, references = [] }) =>
      references.map(
        ({ column, parent }) => `with a foreign key from ${name}.${column} to ${parent}`,
      ),
    ),
    ...(variant.startsEmpty ? ['before any matching row exists'] : []),
  ];
  return phrases.length > 0 ? ` ${formatList(phrases)}` : '';
}
