import { TONES } from '../paints.ts';
import { toPercent } from '../percent.ts';
import { type LadderLane, type LadderStep, layOutPage, type PlacedEntry } from './ladder.ts';
import type { Scene, Text } from './scene.ts';

export interface Ladder {
  readonly lanes: readonly LadderLane[];
  /** One step for each frame of the run. */
  readonly steps: readonly LadderStep[];
  /** Index of the current step, which is yellow unless it is a failure. */
  readonly index: number;
  readonly rows: number;
  readonly rowHeight: number;
  /** Last step that is drawn in advance, with dashed lines. The legend needs the key `planned`. */
  readonly lastPreview: number;
}

const TOP_PX = 46;
const MAX_BAND_PX = 32;
/** Keeps the dashed outlines of two boxes apart. */
const LATER_INSET_PX = 2;

/** Returns the name of the custom property in `var(--name)`. */
const toToken = (paint: string): string => paint.slice('var(--'.length, -1);

const toLabel = ({ text, short }: PlacedEntry, x: number, y: number): Text => ({
  type: 'text',
  key: 'label',
  kind: 'row',
  text,
  short,
  x: toPercent(x),
  y,
});

function layOutLane(
  { name, detail, left, right }: LadderLane,
  lane: number,
  height: number,
): Scene {
  const x = toPercent(left);
  const party = { type: 'party', key: `party ${lane}`, x, gaze: [0, 0.6] } as const;
  const heading = { type: 'text', key: `name ${lane}`, kind: 'name', text: name, x } as const;
  const key = `lane ${lane}`;
  if (right === undefined) {
    return [
      { ...heading, y: 12 },
      { ...party, y: 30, size: 24 },
      { type: 'line', key, kind: 'up', from: { x, y: TOP_PX }, to: { x, y: TOP_PX + height } },
    ];
  }
  const beside = { ...heading, dx: 31, anchor: 'start' } as const;
  return [
    { ...party, dx: 13, y: 22, size: 26 },
    { ...beside, y: detail ? 19 : 27 },
    { ...beside, key: `detail ${lane}`, kind: 'detail', text: detail ?? '', y: 35 },
    {
      type: 'area',
      key,
      kind: 'plain',
      x,
      y: TOP_PX,
      width: toPercent(right - left),
      height: height - 2,
    },
  ];
}

/** Returns the top and the height of a message or a note within its row. */
function getBand({ rowHeight }: Ladder, { row }: PlacedEntry): { y: number; height: number } {
  const height = Math.min(rowHeight, MAX_BAND_PX);
  return { y: TOP_PX + row * rowHeight + (rowHeight - height) / 2, height };
}

const isCurrent = ({ index, steps }: Ladder, { step }: PlacedEntry): boolean =>
  step === index && !steps[step]!.isSummary;

function layOutMessage(ladder: Ladder, entry: PlacedEntry & { kind: 'message' }): Scene {
  const { lanes, index } = ladder;
  const { from, to, tone, step } = entry;
  const getRight = (lane: number) => lanes[lane]!.right ?? lanes[lane]!.left;
  const [start, end] =
    from < to ? [getRight(from), lanes[to]!.left] : [lanes[from]!.left, getRight(to)];
  const { y, height } = getBand(ladder, entry);
  const [isLater, isLost] = [step > index, tone === 'lost'];
  const isYellow = isCurrent(ladder, entry) && !isLost;
  const colour = isLater ? 'soft' : isLost ? 'danger-ink' : isYellow ? 'on-active' : 'ink';
  const halo = isYellow ? 'active' : 'board';
  const arrowY = y + height - 7;
  const cover = (key: string, left: number, width: number) =>
    ({
      type: 'area',
      key,
      kind: 'plain',
      colour: halo,
      x: toPercent(left),
      y,
      width: toPercent(width),
      height: height - 2,
    }) as const;
  // A lifeline is interrupted where it would cross the label.
  const gaps = lanes
    .filter(({ left, right }) => right === undefined && (left - start) * (left - end) < 0)
    .map(({ left }) => cover(`gap ${left}`, left - 0.005, 0.01));
  return [
    ...(isYellow ? [cover('highlight', Math.min(start, end), Math.abs(end - start))] : gaps),
    { ...toLabel(entry, (start + end) / 2, arrowY - 5), colour, halo, isLight: isLater },
    {
      type: 'arrow',
      key: 'arrow',
      kind: isLater ? 'planned' : 'request',
      from: { x: toPercent(start), y: arrowY },
      to: { x: toPercent(end), y: arrowY },
      colour,
      hasHead: true,
      isBold: isLost && isCurrent(ladder, entry),
    },
  ];
}

/** Lays out a note, or a state that lasts until `endRow`. */
function layOutBox(ladder: Ladder, entry: PlacedEntry, endRow: number): Scene {
  const { lanes, index, rowHeight } = ladder;
  const { left = 0, right = 1 } = entry.kind === 'state' ? lanes[entry.lane]! : {};
  const band = getBand(ladder, entry);
  const { y, height } =
    entry.kind === 'state'
      ? { y: TOP_PX + entry.row * rowHeight, height: (endRow - entry.row) * rowHeight }
      : band;
  const isLater = entry.step > index;
  const { fill, ink } = TONES[entry.tone ?? (isCurrent(ladder, entry) ? 'active' : 'plain')];
  const inset = isLater ? LATER_INSET_PX : 0;
  return [
    {
      type: 'area',
      key: 'box',
      kind: isLater ? 'planned' : 'box',
      colour: isLater ? undefined : toToken(fill),
      x: toPercent(left),
      y: y + inset,
      width: toPercent(right - left),
      height: height - 2 - 2 * inset,
    },
    {
      ...toLabel(entry, (left + right) / 2, y + band.height / 2 + 3.5),
      colour: isLater ? 'soft' : toToken(ink),
      isLight: isLater,
    },
  ];
}

/**
 * Lays out a diagram in which time runs downwards, with one labelled message in each row and the
 * parties' states in their lanes. Its height is 46 px for the names, plus its rows.
 */
export function layOutLadder(ladder: Ladder): Scene {
  const { lanes, steps, index, rows, rowHeight, lastPreview } = ladder;
  const page = layOutPage(steps, index, rows);
  const findEnd = (entry: PlacedEntry) =>
    page.find(
      (next) =>
        next.kind === 'state' &&
        entry.kind === 'state' &&
        next.lane === entry.lane &&
        next.row > entry.row,
    )?.row ?? rows;
  const entries = page
    .filter(({ step }) => step <= Math.max(index, lastPreview))
    .map((entry, i): Scene[number] => ({
      type: 'group',
      key: `${entry.step} ${i}`,
      sharedId: `ladder ${entry.step} ${i}`,
      parts:
        entry.kind === 'message'
          ? layOutMessage(ladder, entry)
          : layOutBox(ladder, entry, findEnd(entry)),
    }));
  return [...lanes.flatMap((lane, i) => layOutLane(lane, i, rows * rowHeight)), ...entries];
}
