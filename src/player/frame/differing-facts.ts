import type { Fact } from '#drawing/panel-outlet.svelte.ts';

/** More facts than this would take the room of the pictures. */
const MAX_FACTS = 4;

/** A longer fact is a row of a table, which is easier to compare in its picture. */
const MAX_LENGTH = 36;

/** Lists the short facts of one run that have another value in the other run. */
export function listDifferingFacts(own: readonly Fact[], other: readonly Fact[]): readonly Fact[] {
  const differs = ({ name, value }: Fact): boolean => {
    const counterpart = other.find((each) => each.name === name)?.value ?? value;
    const length = name.length + Math.max(value.length, counterpart.length);
    return counterpart !== value && length <= MAX_LENGTH;
  };
  return own.filter(differs).slice(0, MAX_FACTS);
}
