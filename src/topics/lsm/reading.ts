import { annotateOtherLine, type Grammar, type LineAnnotation } from '../../reading/reading.ts';
import { addItem, answerTo, newFindings } from './reading/answer.ts';
import { isNewestFirst, readAt, readLine } from './reading/line.ts';
import { isMerging } from './reading/others.ts';

/** Lines that are read before the page can answer again. */
const BATCH = 50;
/** Words of a line that may matter, though it is not understood. */
const DOUBTFUL = /\berror|\bfatal|corrupt|\bstall|stopped|no space|read-only|\bpanic/i;
const MOST_DOUBTS = 5;

export const reading: Grammar = {
  samples: [
    {
      name: 'The LOG of a RocksDB',
      text: '2026/03/20-04:11:52.300417 140220918273792 [WARN] [db/column_family.cc:948] [default] Stopping writes because we have 36 level-0 files',
    },
    {
      name: 'The LOG of a LevelDB',
      text: '2026/12/24-06:57:36.667169 7f1160bfd6c0 Too many L0 files; waiting...',
    },
    {
      name: 'RocksDB’s statistics',
      text: 'Cumulative stall: 00:00:32.669 H:M:S, 86.7 percent',
    },
  ],
  maxBytes: 60e6,
  recognises({ text }) {
    const item = readLine(text)?.item;
    return item !== undefined && isMerging(item);
  },
  *read(text) {
    const isReversed = isNewestFirst(text.lines);
    const lines = isReversed ? text.lines.toReversed() : text.lines;
    const findings = newFindings();
    const readLines: LineAnnotation[] = [];
    for (let i = 0, since = 0; i < lines.length; since++) {
      const line = lines[i]!;
      const { found, pieces } = line.text === '' ? { found: null, pieces: 1 } : readAt(lines, i);
      if (found) {
        addItem(findings, found, line.number);
        const { fact, means } = found.item;
        readLines.push({ line: line.number, status: fact ? 'read' : 'idle', meaning: means });
        for (const { number } of lines.slice(i + 1, i + pieces))
          readLines.push({
            line: number,
            status: 'read',
            meaning: `the rest of line ${line.number}`,
          });
      } else if (findings.pattern && /^\d+$/.test(line.text)) {
        // What grep -c prints for a single file.
        findings.matches.push({ file: 'The file', count: Number(line.text) });
        readLines.push({ line: line.number, status: 'read', meaning: 'how many lines there are' });
      } else if (line.text !== '') {
        const other = annotateOtherLine(line);
        readLines.push(other);
        if (
          other.status === 'unknown' &&
          DOUBTFUL.test(line.text) &&
          findings.doubts.length < MOST_DOUBTS
        )
          findings.doubts.push({ line: line.number, text: line.text });
      }
      i += pieces;
      if (since % BATCH === 0) yield i / lines.length;
    }
    return yield* answerTo(findings, isReversed ? readLines.reverse() : readLines);
  },
};
