import { expect, test } from 'vitest';
import {
  editDraft,
  getCurrentTexts,
  getEarlierTexts,
  NO_DRAFT,
  replaceDraft,
} from './draft-state.ts';

const typed = editDraft(NO_DRAFT, [], ['mine']);

test('a typed text outlasts any number of examples', () => {
  const state = replaceDraft(replaceDraft(typed, [], ['first']), [], ['second']);
  expect(getCurrentTexts(state, [])).toEqual(['second']);
  expect(getEarlierTexts(state, [])).toEqual(['mine']);
});

test('typing and empty fields leave nothing to restore', () => {
  expect(getEarlierTexts(editDraft(typed, [], ['mine too']), [])).toBeNull();
  expect(getEarlierTexts(replaceDraft(editDraft(typed, [], [' ']), [], ['new']), [])).toBeNull();
});

test('another run replaces a draft, which stays at hand while the reader types over that run', () => {
  const state = editDraft(NO_DRAFT, ['a', 'b'], ['mine', 'b']);
  expect(getCurrentTexts(state, ['c', 'd'])).toBeNull();
  expect(getEarlierTexts(state, ['c', 'd'])).toEqual(['mine', 'b']);
  const next = editDraft(state, ['c', 'd'], ['c!', 'd']);
  expect(getEarlierTexts(next, ['c', 'd'])).toEqual(['mine', 'b']);
});

test('a draft that has become the run is not offered', () => {
  expect(getEarlierTexts(editDraft(NO_DRAFT, ['a'], ['mine']), ['mine'])).toBeNull();
});
