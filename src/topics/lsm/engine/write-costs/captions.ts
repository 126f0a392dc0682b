import { sum } from 'd3-array';
import { formatInteger } from '#core/format.ts';
import { formatUngroupedCount } from '../sim/phrases.ts';
import type { TableWrite, TraceStep } from './trace.ts';

const formatKilobytes = (bytes: number): string => `${formatInteger(bytes / 1024)} KB`;

export function formatStepCaption(step: TraceStep, keys: number, key: number): string {
  const { kind, entryWrites, holder, tableWrite, averages } = step;
  const total = `${entryWrites.length} KB`;
  switch (kind) {
    case 'start':
      return `A store of ${formatInteger(keys)} keys. You are about to put one kilobyte under key ${key}.`;
    case 'log':
      return 'Your kilobyte is written to the log, and waits in the memtable.';
    case 'flush':
      return `The full memtable is flushed, your kilobyte with it. That makes ${total}.`;
    case 'descent':
      return `Its file is merged into level ${holder!.level}, so it is written again: ${total}.`;
    case 'rewrite':
      return `Other keys come down into level ${holder!.level}. Yours lies in their way, and is written again: ${total}.`;
    case 'move':
      return `Its file overlaps nothing below, and moves to level ${holder!.level} for free.`;
    case 'drop':
      return `Key ${key} has been overwritten or deleted since, so this merge drops your kilobyte.`;
    case 'unaffected':
      return describeOtherWrite(tableWrite!);
    case 'average':
      return `Your kilobyte was written ${entryWrites.length} times. The average of this store is ${sum(averages).toFixed(1)}.`;
  }
}

function describeOtherWrite({ upperInputs, outputLevel, writtenBytes }: TableWrite): string {
  const job =
    upperInputs.length === 0
      ? 'A flush'
      : `Merging ${formatUngroupedCount(upperInputs.length, 'file')} into level ${outputLevel}`;
  return `${job} writes ${formatKilobytes(writtenBytes)}. Your kilobyte is not among them.`;
}
