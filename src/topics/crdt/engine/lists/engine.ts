import * as v from 'valibot';
import { createEngineTables } from '#core/engine-tables.ts';
import { LIST_ALGORITHMS, type Line, type Lists, listInTypingOrder, mergeLists } from './merge.ts';

/** Two authors write a list offline, each line above the previous one. The last step merges them. */

export const AUTHORS = ['Ada', 'Ben'] as const;
export const MAX_LINES = 6;
export const MAX_LINE_LENGTH = 20;

const list = v.pipe(
  v.array(v.pipe(v.string(), v.maxLength(MAX_LINE_LENGTH), v.excludes('\n'))),
  v.minLength(1),
  v.maxLength(MAX_LINES),
);
export const listsConfigSchema: v.GenericSchema<unknown, ListsConfig> = v.strictObject({
  algorithm: v.picklist(LIST_ALGORITHMS),
  lists: v.strictTuple([list, list]),
});

export interface ListsConfig {
  readonly algorithm: (typeof LIST_ALGORITHMS)[number];
  readonly lists: Lists;
}

export interface ListsState {
  readonly config: ListsConfig;
  /** All lines in the order in which they are typed, and in that of the merged list. */
  readonly typing: readonly Line[];
  readonly merged: readonly Line[];
  /** Number of lines typed so far, or one more after the merge. */
  readonly stepCount: number;
}

export const isMerged = ({ typing, stepCount }: ListsState): boolean => stepCount > typing.length;

/** Finds the first line that stands under the other author's top line; `null` if none does. */
export function findStrayLine({
  merged,
}: ListsState): { readonly line: Line; readonly heading: Line } | null {
  const first = merged[0]!;
  const start = merged.findIndex(({ author }) => author !== first.author);
  const line = merged.slice(start).find(({ author }) => author === first.author);
  return line ? { line, heading: merged[start]! } : null;
}

const quote = ({ text }: Line): string => (text.trim() ? `“${text.trim()}”` : 'an empty line');

function describeMerge(state: ListsState): string {
  const stray = findStrayLine(state);
  return stray
    ? `The lists are shuffled: ${quote(stray.line)} lands under ${quote(stray.heading)}.`
    : 'Each list stays whole.';
}

function getCaption(state: ListsState): string {
  if (isMerged(state)) return describeMerge(state);
  const line = state.typing[state.stepCount - 1];
  if (!line) return 'Both phones are offline, and the list is empty.';
  return `${AUTHORS[line.author]} types ${quote(line)}${line.age > 0 ? ' at the top' : ''}.`;
}

export const listsEngine = createEngineTables<
  ListsConfig,
  ListsState,
  { readonly kind: 'typed' | 'merged' }
>().engine({
  init: (config) => ({
    config,
    typing: listInTypingOrder(config.lists),
    merged: mergeLists(config.algorithm, config.lists),
    stepCount: 0,
  }),
  actions: {
    next: {
      refusal: (state) => (isMerged(state) ? 'The lists have been merged.' : null),
      label: () => 'The next line, or the merge',
      apply(state) {
        const next = { ...state, stepCount: state.stepCount + 1 };
        return { state: next, events: [{ kind: isMerged(next) ? 'merged' : 'typed' }] };
      },
    },
  },
  events: { merged: { mark: ['Merged', 'accent'] } },
  isLinear: true,
  caption: getCaption,
});
