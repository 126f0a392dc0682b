import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import packageJson from '../../../../../package.json' with { type: 'json' };
import type { Comparison } from '../../../../lab/comparison.ts';
import { expectRecorded } from '../../../../lab/testing/comparison.ts';
import { scaleRuns } from '../../../../lab/testing/thorough.ts';

import {
  automergeEditors,
  diamondEditors,
  loroEditors,
  type MakeEditors,
  yjsListEditors,
  yjsTextEditors,
} from '../testing/editors.ts';
import { Dice } from '../testing/histories.ts';
import {
  type Deed,
  type Desk,
  LibraryDesk,
  lettersOf,
  nextDeed,
  SessionDesk,
} from '../testing/person.ts';
import { TabsDesk } from '../testing/two-tabs.ts';
import type { AlgorithmId } from './types.ts';

const LIBRARIES: readonly (readonly [
  string,
  AlgorithmId,
  MakeEditors,
  keyof (typeof packageJson)['devDependencies'],
])[] = [
  ['Automerge', 'causal-tree', automergeEditors, '@automerge/automerge'],
  ['Loro', 'fugue', loroEditors, 'loro-crdt'],
  ['Diamond Types', 'fugue-max', diamondEditors, 'diamond-types-node'],
  ['Yjs', 'yata', yjsTextEditors, 'yjs'],
  ['Yjs lists', 'yata-list', yjsListEditors, 'yjs'],
];

const key = (author: number, from: number, to: number, text: string): Deed => ({
  kind: 'keys',
  author,
  inputs: [{ from, to, text }],
});

test.each(LIBRARIES)('undo goes back key by key where there was a pause (%s)', (_, algorithm) => {
  const desk = new SessionDesk(algorithm);
  for (const [i, letter] of [...'cat'].entries()) desk.take(key(0, i, i, letter));
  desk.take(key(0, 2, 3, ''));
  const undone = Array.from({ length: 4 }, () => {
    desk.take({ kind: 'undo', author: 0 });
    return desk.text(0);
  });
  expect(undone).toEqual(['cat', 'ca', 'c', '']);
  const redone = Array.from({ length: 4 }, () => {
    desk.take({ kind: 'redo', author: 0 });
    return desk.text(0);
  });
  expect(redone).toEqual(['c', 'ca', 'cat', 'ca']);
});

test.each(LIBRARIES)(
  'two who retype the same word have both words, as in %s',
  (_, algorithm, make) => {
    const editors = make(2);
    const [ours, theirs] = [new SessionDesk(algorithm), new LibraryDesk(editors, false)];
    for (const desk of [ours, theirs]) {
      desk.take(key(0, 0, 0, 'tea'));
      desk.take({ kind: 'online', author: 0, online: false });
      desk.take(key(0, 0, 3, 'ten'));
      desk.take(key(1, 0, 3, 'the'));
      desk.take({ kind: 'online', author: 0, online: true });
    }
    expect(['tenthe', 'theten']).toContain(theirs.text(0));
    expect([ours.text(0), ours.text(1)]).toEqual([theirs.text(0), theirs.text(1)]);
    editors.close();
  },
);

const DEEDS = 18;

/** Plays a random person at both, and says where they first differ. */
function difference(seed: number, ours: Desk, theirs: Desk, undo: boolean): string | null {
  const dice = new Dice(seed);
  let typed = 0;
  for (let i = 1; i <= DEEDS; i += 1) {
    // In the end everybody is online, and has everything.
    const last = i > DEEDS - 2 && ({ kind: 'online', author: DEEDS - i, online: true } as const);
    const deed = last || nextDeed(dice, theirs, typed, undo);
    typed += lettersOf(deed);
    for (const desk of [ours, theirs]) desk.take(deed);
    for (const author of [0, 1]) {
      const [mine, other] = [ours.text(author), theirs.text(author)];
      if (mine === other) continue;
      return `seed ${seed}, deed ${i}, ${JSON.stringify(deed)}: “${mine}” against “${other}”`;
    }
  }
  return ours.text(0) === ours.text(1) ? null : `seed ${seed}: the two do not agree`;
}

const RUNS = scaleRuns(500);
/** As many of them are kept to be looked at. */
const KEPT = 10;

test.each(LIBRARIES)(
  'two random people write as they would in %s',
  async (name, algorithm, make, id) => {
    const differences: string[] = [];
    const answers: Comparison['answers'][number][] = [];
    for (let seed = 1; seed <= RUNS; seed += 1) {
      const editors = make(2);
      // A library deletes for good, so that half of the people never take anything back.
      const undo = seed % 2 === 0;
      const [ours, theirs] = [new SessionDesk(algorithm), new LibraryDesk(editors, undo)];
      const found = difference(seed, ours, theirs, undo);
      if (found) differences.push(found);
      if (seed <= KEPT)
        answers.push([`run ${seed}${undo ? ', with undo' : ''}`, theirs.text(0), ours.text(0)]);
      editors.close();
    }
    expect(differences).toEqual([]);
    const file = `../../compared/writing-${name.toLowerCase().replace(' ', '-')}.json`;
    const referenceSystem = `${name} ${packageJson.devDependencies[id]}`;
    const comparison = { referenceSystem, agreed: RUNS, total: RUNS, answers };
    await expectRecorded(comparison, join(import.meta.dirname, file));
  },
);

test.each(LIBRARIES)('two tabs have what one session has (%s)', (_, algorithm) => {
  // The test before this one compares the sessions of the same seeds with the library.
  const seeds = Array.from({ length: scaleRuns(500) }, (_, i) => i + 1);
  const differences = seeds.map((seed) =>
    difference(seed, new TabsDesk(algorithm), new SessionDesk(algorithm), seed % 2 === 0),
  );
  expect(differences.filter(Boolean)).toEqual([]);
});

/** Somebody alone, with the undo manager that Yjs brings. */
class YjsDesk implements Desk {
  readonly #text = new Y.Doc().getText();
  readonly #undo = new Y.UndoManager(this.#text, { captureTimeout: 1e9 });

  take(deed: Deed): void {
    this.#undo.stopCapturing();
    if (deed.kind === 'undo') this.#undo.undo();
    if (deed.kind === 'redo') this.#undo.redo();
    if (deed.kind !== 'keys') return;
    for (const { from, to, text } of deed.inputs) {
      this.#text.delete(from, to - from);
      this.#text.insert(from, text);
    }
  }

  text(): string {
    return this.#text.toString();
  }
}

/**
 * Yjs brings a deleted letter back as a new one. Where that was deleted a second time in the same
 * breath, its undo manager can lose sight of it, and leave a letter that its author has taken back.
 */
const LOST_BY_YJS = [390];

test('undo and redo give one person what the undo manager of Yjs gives', () => {
  const differences: number[] = [];
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const [ours, theirs] = [new SessionDesk('yata'), new YjsDesk()];
    const dice = new Dice(seed);
    let typed = 0;
    const same = Array.from({ length: 30 }, () => {
      const deed = { ...nextDeed(dice, theirs, typed, true), author: 0 };
      typed += lettersOf(deed);
      for (const desk of [ours, theirs]) desk.take(deed);
      return ours.text(0) === theirs.text();
    });
    if (same.includes(false)) differences.push(seed);
  }
  expect(differences).toEqual(LOST_BY_YJS.filter((seed) => seed <= RUNS));
});
