import * as fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import {
  automergeEditors,
  diamondEditors,
  type EditorsFactory,
  loroEditors,
  yjsListEditors,
  yjsTextEditors,
} from '../testing/editors.ts';
import { createConcurrentScript, mergeWithEachAlgorithm } from './blame.ts';
import {
  type CustomCase,
  customConfigSchema,
  EMPTY_CASE,
  getValidationError,
  inferGranularity,
} from './custom-case.ts';
import { DIFF_GRANULARITIES, diffTexts } from './edits.ts';
import { complaintEngine, getNextAction } from './engine.ts';
import { listOutcomes } from './outcomes.ts';
import type { ComplaintState } from './types.ts';

/** Plays a custom case to its last frame. */
function judge(own: CustomCase, guess: string | null): ComplaintState & { caption: string } {
  let state = complaintEngine.init({ card: 'own-complaint', guess, own }, 1);
  for (let next = getNextAction(state); next; next = getNextAction(state))
    state = complaintEngine.step(state, next).state;
  return { ...state, caption: complaintEngine.caption(state, []) };
}

/** Libraries in the order of `COMPARED_ALGORITHMS`. */
const LIBRARIES = [loroEditors, diamondEditors, yjsTextEditors, yjsListEditors, automergeEditors];

function mergeInLibrary(create: EditorsFactory, state: ComplaintState, adaId: number): string {
  const editors = create(2);
  const ids = [adaId, 1 - adaId];
  for (const [at, letter] of [...state.baseText].entries()) editors.insert(adaId, at, letter);
  editors.send(adaId, 1 - adaId);
  for (const [author, edits] of state.intendedEdits.entries()) {
    for (const edit of edits) {
      if ('delete' in edit)
        for (let i = 0; i < edit.delete; i++) editors.erase(ids[author]!, edit.at);
      else
        for (const [i, letter] of [...edit.insert].entries())
          editors.insert(ids[author]!, edit.at + i, letter);
    }
  }
  editors.send(1, 0);
  const text = editors.text(0);
  editors.close();
  return text;
}

const TEA: CustomCase = { common: 'tea', ada: 'ten', ben: 'the', typed: 'letters' };
/** Case of webodf/WebODF#546: one author types where the other presses Enter. */
const ENTER: CustomCase = {
  common: 'onetwo',
  ada: 'one and a halftwo',
  ben: 'one\ntwo',
  typed: 'letters',
};
const LISTS: CustomCase = {
  common: '',
  ada: 'FRUIT\napples\n',
  ben: 'BAKERY\nbread\n',
  typed: 'lines',
};
const PARAGRAPHS: CustomCase = {
  common: 'We meet at nine at the station.\n\nBring bread and a lamp.',
  ada: 'We meet at ten at the north station.\n\nBring bread and a lamp.',
  ben: 'We meet at noon at the station.\n\nBring bread, cheese and two lamps.',
  typed: 'words',
};

test.each([TEA, ENTER, LISTS, PARAGRAPHS])(
  '$ada merges as in the libraries, for both orders of IDs',
  (own) => {
    const state = judge(own, null);
    expect(state.outcomes).toEqual(
      LIBRARIES.map((library) => [0, 1].map((adaId) => mergeInLibrary(library, state, adaId))),
    );
  },
);

test('outcomes equal the results of the plain algorithms', async () => {
  const text = fc.string({
    unit: fc.constantFrom('a', 'b', ' ', '\n', '👩‍👩‍👧', '\u0301'),
    maxLength: 12,
  });
  const property = fc.property(
    text,
    text,
    text,
    fc.constantFrom(...DIFF_GRANULARITIES),
    (base, a, b, by) => {
      const edits = [diffTexts(base, a, by), diffTexts(base, b, by)] as const;
      const script = createConcurrentScript(base, ...edits);
      const outcomes = listOutcomes(base, edits);
      expect(outcomes.map(([first]) => first)).toEqual(mergeWithEachAlgorithm(script));
      const swapped = { ...script, replicas: script.replicas.toReversed() };
      expect(outcomes.map(([, second]) => second)).toEqual(mergeWithEachAlgorithm(swapped));
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

test('the editor is blamed if the other granularity gives the expected text', () => {
  expect(judge(TEA, 'tenthe')).toMatchObject({
    blame: 'editor',
    caption: expect.stringContaining('whole words'),
  });
  expect(judge(TEA, 'tea').blame).toBe('nobody');
  expect(judge(TEA, 'then').blame).toBeNull();
  expect(judge(TEA, null).blame).toBeNull();
});

test('a tie that IDs break is not blamed on an algorithm', () => {
  expect(judge(ENTER, 'one and a half\ntwo').blame).toBe('nobody');
  expect(judge({ ...TEA, typed: 'words' }, 'tenthe').blame).toBe('nobody');
  expect(judge(ENTER, null).caption).toContain('replica IDs');
});

test('interleaved lines are recognised from the result, and blamed on the algorithm', () => {
  const got = mergeInLibrary(automergeEditors, judge(LISTS, null), 0);
  expect(inferGranularity({ ...LISTS, typed: 'letters', got })).toBe('lines');
  expect(judge({ ...LISTS, got }, LISTS.ada + LISTS.ben)).toMatchObject({
    blame: 'algorithm',
    caption: expect.stringContaining('all but Automerge'),
  });
});

test('a result that other edits caused gets no verdict (loro-dev/loro#543)', () => {
  const own: CustomCase = {
    common: 'Hello',
    ada: 'Oh, Hello World!\nThis sentence should stay untouched!',
    ben: 'Hmmm, Hello Alice!',
    typed: 'letters',
    got: 'Oh, Hmmm, Hello World!\nThis sentence should stay unto Alice!uched!',
  };
  const state = judge({ ...own, typed: inferGranularity(own) }, 'Oh, Hmmm, Hello World! Alice!');
  expect(state.blame).toBeNull();
  expect(state.caption).toContain('different edits');
});

test('texts up to the limit are merged, and a longer one is refused with its size', () => {
  const common = 'A line of a report.\n'.repeat(149);
  const own: CustomCase = {
    common,
    ada: `${'a'.repeat(20)}${common}`,
    ben: `${common}b`,
    typed: 'letters',
  };
  expect(new Set(judge(own, null).mergedTexts)).toEqual(new Set([`${own.ada}b`]));
  const tooLong = { ...own, ada: `${own.ada}!` };
  expect(getValidationError(tooLong)).toContain(
    'Ada’s text has 3,001 characters, and the limit is 3,000.',
  );
  expect(getValidationError(own, 'x'.repeat(5e6))).toContain(
    'The expected result has 5,000,000 characters',
  );
  expect(v.is(customConfigSchema, { card: 'own-complaint', guess: null, own: tooLong })).toBe(
    false,
  );
});

test('a case without a change is refused, and has no next action', () => {
  expect(getValidationError(EMPTY_CASE)).toMatch(/Neither Ada nor Ben/);
  expect(judge(EMPTY_CASE, null).phase).toBe('wishes');
});
