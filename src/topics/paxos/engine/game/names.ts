import { memberName } from '../spec/names.ts';

export { formatQuorum, memberName, valueName } from '../spec/names.ts';

/** Formats members as "R0", "R0 and R2" or "R0, R2 and R3". */
export function formatMembers(members: readonly number[]): string {
  const names = members.map(memberName);
  if (names.length < 2) return names[0] ?? 'nobody';
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

const NUMBER_NAMES = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Spells 0 ("no") to 9 as words, and larger numbers as digits. */
export function spellNumber(n: number): string {
  return NUMBER_NAMES[n] ?? String(n);
}
