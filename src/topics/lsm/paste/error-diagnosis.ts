import type { Diagnosis } from './diagnosis.ts';
import type { StoreEvidence } from './store.ts';

/** Diagnoses background errors, a full disk first; `null` if there are none. */
export function diagnoseErrors({ errors, implementation }: StoreEvidence): Diagnosis | null {
  const first = errors.find(({ isDiskFull }) => isDiskFull) ?? errors[0];
  if (!first) return null;
  const causeLines = [first.line];
  if (first.isDiskFull) {
    return {
      heading: 'The disk is full, not the store.',
      causeLines,
      summary: `${implementation} found no space left on the disk for a file, and rejects writes until there is room.`,
      isHealthy: false,
      advice: [
        'Free space on this disk first, with other files than the store’s own: a compaction must write its output before it can delete its inputs.',
      ],
      facts: { cause: 'disk full' },
      missing: ['How much is free: df -h in the store’s directory.'],
    };
  }
  return {
    heading: /corrupt/i.test(first.text)
      ? `${implementation} found damaged data.`
      : 'Background work has failed.',
    causeLines,
    summary: `${implementation} met an error, and may refuse writes since: “${first.text.slice(0, 160)}”.`,
    isHealthy: false,
    advice: [
      'Copy the store’s directory before you try a repair, which can lose what it cannot read.',
    ],
    facts: { cause: 'error' },
    missing: ['What the disk said at that time: dmesg, or the system’s journal.'],
  };
}
