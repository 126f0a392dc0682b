import { restoreText, storeText } from './text-storage.ts';

/** One text for each field of a draft. */
export type Texts = readonly string[];

export interface DraftState {
  readonly texts: Texts | null;
  /** Texts of the run over which `texts` were typed; empty if the fields follow no run. */
  readonly base: Texts;
  /** Whether `texts` came from an example, a file or the figure, and need no keeping. */
  readonly isGiven: boolean;
  readonly earlier: Texts | null;
}

export const NO_DRAFT: DraftState = { texts: null, base: [], isGiven: false, earlier: null };

/** Stands between stored texts. One text is stored as it is, which is a released format. */
const SEPARATOR = '\0';
const join = (texts: Texts | null): string =>
  (texts ?? []).map((text) => text.replaceAll(SEPARATOR, '')).join(SEPARATOR);
const split = (joined: string): Texts | null => (joined === '' ? null : joined.split(SEPARATOR));
const areEqual = (a: Texts | null, b: Texts | null): boolean => join(a) === join(b);

export const getCurrentTexts = (state: DraftState, shown: Texts): Texts | null =>
  areEqual(state.base, shown) ? state.texts : null;

/** Returns what to keep when the fields get `next`: the draft, unless nothing of it would be lost. */
function selectEarlier({ texts, base, isGiven, earlier }: DraftState, next: Texts): Texts | null {
  const hasWork = !isGiven && texts?.some((text) => text.trim() !== '') && !areEqual(texts, base);
  const kept = hasWork && !areEqual(texts, next) ? texts : earlier;
  return areEqual(kept, next) ? null : kept;
}

export function getEarlierTexts(state: DraftState, shown: Texts): Texts | null {
  const current = getCurrentTexts(state, shown);
  return selectEarlier(state, current ?? shown);
}

export function editDraft(state: DraftState, shown: Texts, texts: Texts): DraftState {
  return { texts, base: shown, isGiven: false, earlier: getEarlierTexts(state, shown) };
}

export function replaceDraft(state: DraftState, shown: Texts, texts: Texts | null): DraftState {
  if (texts && areEqual(texts, getCurrentTexts(state, shown))) return state;
  return { texts, base: shown, isGiven: true, earlier: selectEarlier(state, texts ?? shown) };
}

export function saveDraft(key: string, { texts, base, isGiven, earlier }: DraftState): void {
  storeText(key, join(texts));
  storeText(`${key}: base`, join(base));
  storeText(`${key}: given`, isGiven ? '1' : '');
  storeText(`${key}: earlier`, join(earlier));
}

/** Returns the draft of a reloaded page. Releases have stored a field's text under its `name`. */
export function loadDraft(key: string, name: string): DraftState {
  const state = {
    texts: split(restoreText(key) || restoreText(name)),
    base: split(restoreText(`${key}: base`)) ?? [],
    isGiven: restoreText(`${key}: given`) !== '',
    earlier: split(restoreText(`${key}: earlier`)),
  };
  storeText(name, '');
  // A link that is opened in this tab must not inherit a draft at its first reload.
  saveDraft(key, state);
  return state;
}
