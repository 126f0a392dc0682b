import type { Store } from './store.ts';
import type { Verdict } from './verdict.ts';

/** What an error of a store’s background work means; `null` where there is none. */
export function errorVerdict({ errors, maker }: Store): Verdict | null {
  const first = errors.find(({ isFull }) => isFull) ?? errors[0];
  if (!first) return null;
  const causeLines = [first.line];
  if (first.isFull) {
    return {
      heading: 'The disk is full, not the store.',
      causeLines,
      summary: `${maker} found no space left on the disk for a file, and refuses writes until there is room.`,
      isCalm: false,
      advice: [
        'Free space on this disk first, with other files than the store’s own: a merge needs room for its result before the store can let go of what it replaces.',
      ],
      facts: { cause: 'disk full' },
      missing: ['How much is free: df -h in the store’s folder.'],
    };
  }
  return {
    heading: /corrupt/i.test(first.words)
      ? `${maker} found damaged data.`
      : 'Background work has failed.',
    causeLines,
    summary: `${maker} met an error, and may refuse writes since: “${first.words.slice(0, 160)}”.`,
    isCalm: false,
    advice: [
      'Copy the store’s folder before you try a repair, which can lose what it cannot read.',
    ],
    facts: { cause: 'error' },
    missing: ['What the disk said at that time: dmesg, or the system’s journal.'],
  };
}
