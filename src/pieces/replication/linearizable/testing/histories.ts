import { createHash } from 'node:crypto';
import { createDraw } from '#core/random.ts';
import { QUIZ } from '../piece.ts';
import { createPuzzles } from '../puzzles.ts';

/** Lists all histories of two clients with two calls each. Writes are 1, 2, … in order. */
export function listSmallHistories(): readonly string[] {
  const TIMES = [0, 1, 2, 3, 4, 5, 6, 7];
  const histories: string[] = [];
  for (let mask = 0; mask < 256; mask++) {
    const [own, other] = [1, 0].map((bit) => TIMES.filter((time) => ((mask >> time) & 1) === bit));
    if (own!.length !== 4) continue;
    const times = [...own!, ...other!];
    for (let writes = 0; writes < 16; writes++) {
      const writeCount = writes.toString(2).replaceAll('0', '').length;
      const reads = TIMES.slice(0, writeCount + 1).map((value) => `r${value}`);
      let written = 0;
      let texts = [''];
      for (let call = 0; call < 4; call++) {
        const effects = (writes >> call) & 1 ? [`w${++written}`] : reads;
        const span = `${times[2 * call]}-${times[2 * call + 1]}`;
        texts = texts.flatMap((text) => effects.map((effect) => `${text} ${span}:${effect}`));
      }
      histories.push(...texts.map((text) => text.trim()));
    }
  }
  return histories;
}

/** Draws runs of a correct register on three values, in which some reads and swaps are altered. */
export function listRandomHistories(): readonly string[] {
  const draw = createDraw(2);
  return Array.from({ length: 3000 }, () => {
    let held = 0;
    const calls = Array.from({ length: 3 + draw(14) }, (_, point) => {
      const [kind, written] = [draw(5), draw(3)];
      const expected = draw(3) === 0 ? draw(3) : held;
      const isPending = kind > 1 && draw(5) === 0;
      if (kind > 1 && !(isPending && draw(2) === 0)) held = written;
      const effect =
        kind < 2 ? `r${expected}` : kind < 4 ? `w${written}` : `c${expected}>${written}`;
      return `${point + 2 - draw(3)}-${isPending ? '' : point + 2 + draw(3)}:${effect}`;
    });
    return calls.join(' ');
  });
}

/** Lists the histories that Porcupine has judged, by group, in the short form. */
export const listHistories = (): Readonly<Record<string, readonly string[]>> => ({
  quiz: QUIZ,
  small: listSmallHistories(),
  daily: createPuzzles(),
  random: listRandomHistories(),
});

/** Number of batches of `listBatch`, which have 80,000 histories in all. */
export const BATCH_COUNT = 10;

/** Draws 8,000 runs of a correct register with distinct writes, in which some reads are altered. */
export function listBatch(batch: number): readonly string[] {
  const draw = createDraw(100 + batch);
  return Array.from({ length: 8000 }, () => {
    let held = 0;
    const calls = Array.from({ length: 5 + draw(8) }, (_, point) => {
      const readValue = draw(3) === 0 ? Math.max(0, held + 1 - draw(4)) : held;
      const effect = draw(5) < 2 ? `w${++held}` : `r${readValue}`;
      return `${2 * point + 5 - draw(6)}-${2 * point + 5 + draw(6)}:${effect}`;
    });
    return calls.join(' ');
  });
}

/** Condenses verdicts, one `y` or `n` each, to the number of `y` and a digest of all. */
export function digestVerdicts(letters: string): string {
  const digest = createHash('sha256').update(letters).digest('hex').slice(0, 16);
  return `${letters.replaceAll('n', '').length} of ${letters.length} fit, ${digest}`;
}
