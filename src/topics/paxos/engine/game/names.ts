import { capitalize, memberName } from '../spec/names.ts';

export { capitalize, formatQuorum, memberName, valueName } from '../spec/names.ts';

/** `R0`, `R0 and R2`, `R0, R2 and R3`. */
export function formatMembers(members: readonly number[]): string {
  const names = members.map(memberName);
  if (names.length < 2) return names[0] ?? 'nobody';
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

const NUMBER_NAMES = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export function spellNumber(n: number): string {
  return NUMBER_NAMES[n] ?? String(n);
}

/** Alias of `capitalize`. */
export const upperFirst = capitalize;
