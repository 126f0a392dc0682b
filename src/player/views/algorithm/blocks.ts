import type { AnyFrame } from '#core/timeline.ts';
import type { AlgorithmLine, AlgorithmSource, SettingMenu, StepReading } from './source.ts';
import { isStruckOut } from './step-notes.ts';

/** A line as it is drawn at one frame. */
export interface LineView extends AlgorithmLine {
  readonly hasRun: boolean;
  readonly isPassed: boolean;
  /** Whether the line's own rule is off. */
  readonly isOff: boolean;
  readonly isStruck: boolean;
  readonly value: string | undefined;
  readonly menu: SettingMenu | null;
}

/** A heading with its lines. */
export interface BlockView {
  readonly id: string;
  readonly title: string;
  /** Who runs the block in this step, or else whose settings its menus show. */
  readonly runner: string | undefined;
  /** Whether a line has run in this step, or would have if it were not struck out. */
  readonly isRunning: boolean;
  readonly lines: readonly LineView[];
}

const NO_STEP: StepReading = { ran: [], passed: [], values: {} };

/** Groups a source's lines into blocks, and marks what the step to a frame did. */
export function listBlocks(
  source: AlgorithmSource,
  frames: readonly AnyFrame[],
  index: number,
): readonly BlockView[] {
  const frame = frames[index]!;
  const { ran, passed, values } =
    index > 0 ? source.read(frames[index - 1]!.state, frame) : NO_STEP;
  const isOff = (rule: string): boolean => source.rules?.isOn(frame.state, rule) === false;
  const listing = source.selectLines?.(frame.state) ?? source.lines;
  const starts = listing.flatMap(({ depth }, i) => (depth === 0 ? i : []));
  return starts.map((start, i) => {
    const { id, text: title } = listing[start]!;
    const lines = listing.slice(start + 1, starts[i + 1]).map((line) => ({
      ...line,
      hasRun: ran.includes(line.id),
      isPassed: passed.includes(line.id),
      isOff: line.rule !== undefined && isOff(line.rule),
      isStruck: isStruckOut(line, isOff),
      value: values[line.id],
      menu: line.setting ? source.getMenu!(frame, line.setting) : null,
    }));
    const isRunning = lines.some(({ hasRun, isStruck, value }) => hasRun || (isStruck && value));
    const runner = values[id] ?? lines.find(({ menu }) => menu)?.menu?.owner;
    return { id, title, runner, isRunning, lines };
  });
}

/** Shortens the blocks of a step for a slide. All but the last keep only the lines with an effect. */
export function abridge(blocks: readonly BlockView[]): readonly BlockView[] {
  const hasEffect = ({ hasRun, isPassed, isStruck }: LineView): boolean =>
    isStruck || (hasRun && !isPassed);
  return blocks
    .map((block) =>
      block === blocks.at(-1) ? block : { ...block, lines: block.lines.filter(hasEffect) },
    )
    .filter(({ lines }) => lines.length > 0);
}

export const isFoldedAway = ({ isFolded, isOff, value }: LineView): boolean =>
  Boolean(isFolded) && !isOff && !value;

/** Number of earlier steps that decide which blocks stay open. */
const RECENT_STEPS = 8;

/** Lists the IDs of the blocks that ran in each of the latest steps, from the current one back. */
export function listRecentBlocks(
  source: AlgorithmSource,
  frames: readonly AnyFrame[],
  index: number,
): readonly (readonly string[])[] {
  return Array.from({ length: Math.min(index, RECENT_STEPS) }, (_, age) =>
    listBlocks(source, frames, index - age).flatMap(({ id, isRunning }) => (isRunning ? id : [])),
  );
}

/** Returns the required blocks, and as many of the others, in order, as the height has room for. */
export function chooseOpenBlocks(
  required: readonly string[],
  others: readonly string[],
  heights: Readonly<Record<string, number>>,
  room: number,
): ReadonlySet<string> {
  const open = new Set<string>();
  let left = room;
  for (const id of new Set([...required, ...others])) {
    const height = heights[id] ?? 0;
    if (height > left && !required.includes(id)) continue;
    open.add(id);
    left -= height;
  }
  return open;
}
