import type { Tone } from '../paints.ts';

/** Party of a ladder diagram. Its edges are fractions of the picture's width. */
export interface LadderLane {
  readonly name: string;
  /** Line below the name of a lane that has a width. */
  readonly detail?: string;
  readonly left: number;
  /** Default: the lane is a line at `left`, and cannot show states. */
  readonly right?: number;
}

interface Label {
  readonly text: string;
  /** Replacement for the text on a phone. */
  readonly short?: string | undefined;
  /** Colour of a state. Messages and notes distinguish only `lost`. */
  readonly tone?: Tone | undefined;
}

export type LadderEntry = Label &
  (
    | {
        readonly kind: 'message';
        readonly from: number;
        readonly to: number;
        readonly joinsRow?: boolean;
      }
    | { readonly kind: 'state'; readonly lane: number }
    | { readonly kind: 'note' }
  );

/** The entries that one frame adds to the diagram. */
export interface LadderStep {
  readonly entries: readonly LadderEntry[];
  /** Whether the diagram is cleared first. It is also cleared if the entries do not fit. */
  readonly startsPage?: boolean;
  /** Whether the step is a whole exchange, which is too long to be highlighted. */
  readonly isSummary?: boolean;
}

type Options = Omit<Label, 'text'>;

/** Creates an arrow between two lanes, in a new row unless it `joinsRow`. */
export const toMessage = (
  from: number,
  to: number,
  text: string,
  options?: Options & { joinsRow?: boolean },
): LadderEntry => ({ kind: 'message', from, to, text, ...options });

/** Creates a box that lasts until the lane's next state. */
export const toState = (lane: number, text: string, options?: Options): LadderEntry => ({
  kind: 'state',
  lane,
  text,
  ...options,
});

/** Creates a row of text across all lanes. */
export const toNote = (text: string, options?: Options): LadderEntry => ({
  kind: 'note',
  text,
  ...options,
});

export type PlacedEntry = LadderEntry & { readonly step: number; readonly row: number };

/** Returns the first row that an entry can have after those on the page. */
function findRow(page: readonly PlacedEntry[], entry: LadderEntry): number {
  if (entry.kind === 'message' && entry.joinsRow) return page.at(-1)?.row ?? 0;
  const canShareRow = (earlier: PlacedEntry) =>
    earlier.kind === 'state' &&
    (entry.kind === 'message' || (entry.kind === 'state' && entry.lane !== earlier.lane));
  return Math.max(0, ...page.map((earlier) => earlier.row + (canShareRow(earlier) ? 0 : 1)));
}

/** Divides the steps into pages of `rows` rows, and returns the page of the step `index`. */
export function layOutPage(
  steps: readonly LadderStep[],
  index: number,
  rows: number,
): readonly PlacedEntry[] {
  let page: readonly PlacedEntry[] = [];
  for (const [step, { entries, startsPage }] of steps.entries()) {
    const appendTo = (start: readonly PlacedEntry[]) => {
      const placed = [...start];
      for (const entry of entries) placed.push({ ...entry, step, row: findRow(placed, entry) });
      return placed;
    };
    const longer = appendTo(page);
    const isNewPage = startsPage || longer.some(({ row }) => row >= rows);
    if (isNewPage && step > index) break;
    page = isNewPage ? appendTo([]) : longer;
  }
  return page;
}
