import { describe, expect, test } from 'vitest';
import { fugue as plainFugue } from '../plain/index.ts';
import { createNetwork } from '../replica.ts';
import { typeForward } from '../script.ts';
import { SeededRandom } from '../testing/histories.ts';
import { causalTree } from './causal-tree.ts';
import { FastText } from './document.ts';
import type { FastAlgorithm } from './fast-algorithm.ts';
import { fugue } from './fugue.ts';
import type { RunOperation } from './operations.ts';
import { countPlainMetadataBytes } from './plain-bytes.ts';
import { countMetadataBytes, loadText, saveText } from './save.ts';
import { checkInvariants } from './testing/invariants.ts';
import { generateTypingActions, type TestAction } from './testing/lockstep.ts';

/** Returns two partly synced replicas, and the operations that each has generated. */
function playActions(order: FastAlgorithm, actions: readonly TestAction[]) {
  const logs: RunOperation[][] = [[], []];
  const texts = logs.map((log, r) => new FastText(order, r, (each) => log.push(each)));
  for (const action of actions) {
    if (action.kind === 'send') {
      for (const operation of logs[action.from]!) texts[action.to]!.apply(operation);
      continue;
    }
    const text = texts[action.r]!;
    const at = action.place % (text.length + 1);
    if (action.kind === 'insert') text.insert(at, action.text);
    else text.delete(at, Math.min(action.count, text.length - at));
  }
  return { texts, logs };
}

/** Returns all that `saveText` preserves, which excludes the characters of tombstones. */
function getPersistentState(text: FastText) {
  const elements = [...text.elements()].map((element) => ({
    ...element,
    value: element.deleted ? '' : element.value,
  }));
  return {
    elements,
    clock: text.clock,
    seen: [text.countOperations(0), text.countOperations(1)],
    order: text.algorithm.id,
  };
}

describe.each([causalTree, fugue])('a saved $id', (order) => {
  test('is the same when it is loaded, and goes on the same', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const { texts, logs } = playActions(order, generateTypingActions(seed, 2, 60).slice(0, -2));
      const bytes = saveText(texts[0]!);
      const loaded = loadText(bytes, 0);
      expect(getPersistentState(loaded), `seed ${seed}`).toEqual(getPersistentState(texts[0]!));
      expect(checkInvariants(loaded)).toEqual([]);
      expect(saveText(loaded)).toEqual(bytes);
      for (const text of [texts[0]!, loaded]) {
        text.insert(Math.floor(text.length / 2), 'again');
        for (const operation of logs[1]!) text.apply(operation);
      }
      expect(getPersistentState(loaded), `seed ${seed}`).toEqual(getPersistentState(texts[0]!));
      expect(checkInvariants(loaded)).toEqual([]);
    }
  });

  test('may be empty, and may have been typed backwards for long', () => {
    expect(loadText(saveText(new FastText(order, 0)), 0).text()).toBe('');
    const text = new FastText(order, 3);
    for (let i = 0; i < 50_000; i++) text.insert(0, i % 9 === 0 ? '🧵' : 'x');
    const loaded = loadText(saveText(text), 3);
    expect(loaded.text()).toBe(text.text());
    expect(checkInvariants(loaded)).toEqual([]);
  });

  test('that was typed in one go takes a few bytes besides its text', () => {
    const text = new FastText(order, 0);
    text.insert(0, '\ufeffGrüße, 世界 🧵'.repeat(1000));
    expect(loadText(saveText(text), 0).text()).toBe(text.text());
    expect(countMetadataBytes(text)).toBeLessThan(20);
    text.delete(100, 5000);
    expect(countMetadataBytes(text)).toBeLessThan(40);
  });

  test('that is corrupted is rejected, or loads as a valid text', () => {
    const { texts } = playActions(order, generateTypingActions(7, 2, 60));
    const bytes = saveText(texts[0]!);
    const random = new SeededRandom(7);
    let refused = 0;
    for (let i = 0; i < 2000; i++) {
      const changed = bytes.slice(
        0,
        random.chance(20) ? random.nextInt(0, bytes.length) : bytes.length,
      );
      for (let n = random.nextInt(1, 3); n > 0; n--) {
        changed[random.nextInt(0, bytes.length - 1)] = random.nextInt(0, 255);
      }
      try {
        expect(checkInvariants(loadText(changed, 0))).toEqual([]);
      } catch (error) {
        if ((error as Error).name === 'AssertionError') throw error;
        refused += 1;
      }
    }
    expect(refused).toBeGreaterThan(1000);
  });
});

test('bytes that are no saved text are refused in words', () => {
  expect(() => loadText(new Uint8Array(), 0)).toThrow('These bytes end too early.');
  expect(() => loadText(Uint8Array.of(9), 0)).toThrow('These bytes are not a saved text.');
  expect(() => loadText(Uint8Array.of(1, 7), 0)).toThrow('There is a 7 in these bytes');
});

test('saving each letter by itself takes some bytes for each', () => {
  const { doc } = typeForward(createNetwork(plainFugue, 1), 0, 0, 'Grüße').replicas[0]!;
  // Bits, an id of two bytes, and a parent of two; the first letter's is the root.
  expect(countPlainMetadataBytes(doc, 'fugue')).toBe(5 * 5 - 1);
  expect(countPlainMetadataBytes(doc, 'causal-tree')).toBe(5 * 6 - 1);
  expect(countPlainMetadataBytes(doc, 'rga')).toBe(5 * 6 - 1);
  expect(countPlainMetadataBytes(doc, 'yata')).toBe(5 * 6 - 1);
  expect(countPlainMetadataBytes(doc, 'fugue-max')).toBe(5 * 6 - 1);
  expect(() => countPlainMetadataBytes(doc, 'fuge')).toThrow('There is no algorithm fuge.');
});
