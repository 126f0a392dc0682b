import type { Fact } from '#drawing/panel-outlet.svelte.ts';

/** More facts than this would take the room of the pictures. */
const MAX_FACTS = 4;

/** Lists the facts of one run that have another value in the other run. */
export function listDifferingFacts(own: readonly Fact[], other: readonly Fact[]): readonly Fact[] {
  const differs = ({ name, value }: Fact): boolean => {
    const values = other.filter((each) => each.name === name).map((each) => each.value);
    return values.length > 0 && !values.includes(value);
  };
  const distinct = new Map(own.map((fact) => [`${fact.name}: ${fact.value}`, fact]));
  return [...distinct.values()].filter(differs).slice(0, MAX_FACTS);
}
