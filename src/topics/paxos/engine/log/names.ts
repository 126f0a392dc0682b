import { memberName } from '../game/names.ts';
import { getLeader } from './derived.ts';
import { type Command, type LogState, NO_OP } from './types.ts';

export { formatMembers, memberName, spellNumber } from '../game/names.ts';

/** Returns the name of a ballot's leader, such as "R1". */
export const leaderName = (state: LogState, ballot: number): string =>
  memberName(getLeader(state, ballot));
export const commandName = (value: Command): string => (value === NO_OP ? 'a no-op' : value);
/** Formats a command for a formula. */
export const quoteCommand = (value: Command): string => (value === NO_OP ? 'NoOp' : `"${value}"`);
export const ballotName = (ballot: number): string => `ballot ${ballot}`;
/** Formats a slot for captions, which number slots from 1. */
export const slotName = (slot: number, isCapitalized = false): string =>
  `${isCapitalized ? 'Slot' : 'slot'} ${slot + 1}`;

/**
 * Formats slots as "1", "1 and 2", "1, 2 and 4", or "1 to 4" for three or more consecutive ones.
 */
export function formatSlotNumbers(slots: readonly number[]): string {
  const numbers = slots.map((slot) => slot + 1);
  const last = numbers.at(-1)!;
  if (numbers.length > 2 && last - numbers[0]! === numbers.length - 1)
    return `${numbers[0]} to ${last}`;
  if (numbers.length === 1) return String(last);
  return `${numbers.slice(0, -1).join(', ')} and ${last}`;
}

/** Formats slots as "slot 3" or "slots 1 and 2". */
export const formatSlots = (slots: readonly number[]): string =>
  `${slots.length === 1 ? 'slot' : 'slots'} ${formatSlotNumbers(slots)}`;
