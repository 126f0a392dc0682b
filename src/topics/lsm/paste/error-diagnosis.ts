import { findSignature } from '#paste/signatures.ts';
import type { Diagnosis } from './diagnosis.ts';
import { EXPORT_AND_COPY, SIGNATURES } from './signatures.ts';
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
      isClear: false,
      isSevere: true,
      advice: [
        'Add space to this disk. Do not delete the store’s files, including its numbered .log files, which are its WAL. Deleting keys does not help yet, because a compaction must write its output before it can delete its inputs.',
      ],
      facts: { cause: 'disk full' },
      missing: ['How much is free: df -h in the store’s directory.'],
    };
  }
  // A known error brings its own remedy.
  const isKnown = findSignature(SIGNATURES, first.text) !== undefined;
  const mentionsCorruption = /corrupt/i.test(first.text);
  return {
    heading: `${implementation} reported an error.`,
    causeLines,
    summary: `${implementation} may reject writes after this error: “${first.text.slice(0, 160)}”.`,
    isClear: false,
    isSevere: mentionsCorruption && !isKnown,
    advice:
      isKnown || !mentionsCorruption
        ? []
        : [
            `The cause of this message is not known here, and a store also reports intact files as corrupt if it cannot decode them. ${EXPORT_AND_COPY}`,
          ],
    facts: { cause: 'error' },
    missing: isKnown ? [] : ['Disk errors at that time: dmesg, or the system’s journal.'],
  };
}
