import { type } from 'ot-text-unicode';
import { expect, test } from 'vitest';
import { SeededRandom } from '../testing/histories.ts';
import { type EditEvent, getFrontier } from './graph.ts';
import {
  applyOperation,
  createOtReplica,
  integrateEdit,
  type OtReplica,
  type TextOperation,
  toOperation,
  transform,
} from './transform.ts';

/** Converts an operation into the format of ShareDB's text type. */
const toShareDb = (operation: TextOperation) =>
  type.normalize(
    operation.map((part) =>
      'keep' in part ? part.keep : 'remove' in part ? { d: part.remove } : part.insert.join(''),
    ),
  );

/** Returns a random edit of a text of this length, often a replacement. */
function randomEdit(
  random: SeededRandom,
  length: number,
  letter: string,
): Omit<EditEvent, 'id' | 'parents'> {
  const at = random.nextInt(0, length);
  const remove = random.chance(50) ? random.nextInt(0, Math.min(4, length - at)) : 0;
  const insert = remove > 0 && random.chance(40) ? [] : [...letter.repeat(random.nextInt(1, 3))];
  return { at, remove, insert };
}

test('two edits of one text are transformed as ShareDB’s text type transforms them', () => {
  const text = [...'abcdefgh'];
  for (let seed = 1; seed <= 2_000; seed++) {
    const random = new SeededRandom(seed);
    const [ours, other] = ['X', 'Y'].map((name) =>
      toOperation(randomEdit(random, text.length, name)),
    ) as [TextOperation, TextOperation];
    for (const first of [true, false]) {
      const theirs = type.transform(toShareDb(ours), toShareDb(other), first ? 'left' : 'right');
      const now = transform(ours, other, first);
      expect(toShareDb(now), `seed ${seed}`).toEqual(theirs);
      const after = type.apply(type.apply(text.join(''), toShareDb(other)), theirs);
      expect(applyOperation(applyOperation(text, other), now).join('')).toBe(after);
    }
  }
});

test('two replicas converge under random edits and partial deliveries', () => {
  for (let seed = 1; seed <= 500; seed++) {
    const random = new SeededRandom(seed);
    const history: EditEvent[] = [];
    let copies: readonly OtReplica[] = [0, 1].map((own) => createOtReplica(own));
    /** Indexes of the edits that each replica has applied. */
    const received = [new Set<number>(), new Set<number>()];
    const merge = (to: number, edit: number) => {
      copies = copies.with(to, integrateEdit(copies[to]!, history, edit).replica);
      received[to]!.add(edit);
    };
    const missing = (to: number) =>
      [...history.keys()].filter((edit) => !received[to]!.has(edit)).slice(0, random.nextInt(1, 3));
    for (let move = 0; move < 14; move++) {
      const author = random.nextInt(0, 1);
      if (random.chance(35)) {
        for (const edit of missing(author)) merge(author, edit);
        continue;
      }
      const edit = randomEdit(random, copies[author]!.text.length, 'abcdefghijklmn'[move]!);
      const parents = getFrontier(history, received[author]!);
      history.push({ id: { replica: author, counter: history.length + 1 }, parents, ...edit });
      merge(author, history.length - 1);
    }
    for (const author of [0, 1]) {
      for (const edit of history.keys()) if (!received[author]!.has(edit)) merge(author, edit);
    }
    expect(copies[0]!.text.join(''), `seed ${seed}`).toBe(copies[1]!.text.join(''));
  }
});
