import { toPercent } from '#drawing/percent.ts';
import type { Position, Scene, Text } from '#drawing/sequence/scene.ts';
import type { Layout } from '../point.ts';
import type { LaneStep, LanesView } from './lanes-view.ts';

/** CSS pixels. `LanesStage.svelte` has the same heights in its styles. */
export const WIDE_HEIGHT = 308;
const NARROW_HEIGHT = 168;
const WIDE_TOP = 20;
const LANE_HEIGHT = 96;

/** Numbers of columns. A run gets the first that holds it, and scrolls by pages beyond the last. */
const COLUMNS = { wide: [11, 16, 28], narrow: [11, 16] } as const;
const PAGE_COLUMNS = 4;

const ARROW_STYLES = {
  plain: { kind: 'request', colour: 'ink' },
  late: { kind: 'reply', colour: 'field-line' },
  'out-of-turn': { kind: 'request', colour: 'accent', isBold: true },
} as const;

/** Positions in one layout. Time runs to the right in the wide one, and downwards on a phone. */
export interface LaneAxes {
  readonly layout: Layout;
  /** First step in view. */
  readonly first: number;
  /** Returns the fraction of the time axis at which a step is drawn. */
  getTime(step: number): number;
  /** Returns the position of a fraction of the time axis on a process's lane. */
  place(time: number, p: number): Position;
}

export function createAxes({ frames, cycle, now }: LanesView, layout: Layout): LaneAxes {
  const { steps } = frames.at(-1)!.state;
  const columns = COLUMNS[layout].find((count) => steps < count) ?? COLUMNS[layout].at(-1)!;
  const scrolled = Math.max(0, Math.ceil((steps + 1 - columns) / PAGE_COLUMNS) * PAGE_COLUMNS);
  // A cycle may be longer than the axis.
  const first = cycle ? Math.min(scrolled, now) : scrolled;
  return {
    layout,
    first,
    getTime: (step) => Math.max(0, Math.min(1, (step - first + 0.5) / (columns + 0.3))),
    place: (time, p) =>
      layout === 'wide'
        ? { x: toPercent(time), y: WIDE_TOP + (p + 0.5) * LANE_HEIGHT }
        : { x: toPercent((p + 0.5) / 3), y: time * NARROW_HEIGHT },
  };
}

/** Lays out the lanes with their steps and messages. */
export function layOutLanes(view: LanesView, axes: LaneAxes): Scene {
  const { getTime, place } = axes;
  const steps = view.steps.filter(({ step }) => step >= axes.first && getTime(step) < 1);
  const { due } = view;
  return [
    ...layOutCycle(view, axes),
    ...view.crashes.flatMap((crash, p): Scene => {
      const end = place(crash === null ? 1 : getTime(crash + 0.5), p);
      const lane = {
        type: 'line',
        key: `lane ${p}`,
        kind: 'up',
        from: place(0, p),
        to: end,
      } as const;
      if (crash === null) return [lane];
      return [
        lane,
        { ...lane, key: `crashed ${p}`, kind: 'down', from: end, to: place(1, p) },
        { type: 'mark', key: `crash ${p}`, shape: 'crash', ...end },
      ];
    }),
    ...steps.flatMap(({ step, p, arrow }): Scene => {
      const at = place(getTime(step), p);
      const style = ARROW_STYLES[arrow?.kind ?? 'plain'];
      const dot = {
        type: 'mark',
        key: `${step}`,
        shape: 'dot',
        colour: style.colour,
        ...at,
      } as const;
      if (!arrow) return [dot];
      const from = place(getTime(arrow.sent), arrow.from);
      return [{ type: 'arrow', key: `to ${step}`, ...style, from, to: at, hasHead: true }, dot];
    }),
    ...(due
      ? ([
          {
            type: 'arrow',
            key: 'due',
            kind: 'flight',
            colour: 'active-line',
            from: place(getTime(due.sent), due.from),
            to: place(1, due.to),
            hasHead: true,
            isBold: true,
          },
        ] as const)
      : []),
    ...view.crashes.flatMap((_, p) => {
      const own = steps.filter((each) => each.p === p);
      // On a phone, a label lies on its lane, where it would cover the next step.
      const labelled = own.slice(axes.layout === 'wide' ? 0 : -1).filter(({ label }) => label);
      const latest = labelled.find(({ decision }) => decision !== null) ?? labelled.at(-1);
      return latest && !view.cycle ? layOutLabel(latest, axes) : [];
    }),
  ];
}

/** Places a label outside an outer lane, or after its step on the middle one, which arrows cross. */
function getLabelOffset(time: number, p: number): { dy: number } & Pick<Text, 'dx' | 'anchor'> {
  const dy = p === 2 ? 27 : -16;
  if (time > 0.8) return { dy, anchor: 'end' };
  if (p === 1) return { dy: -8, dx: 14, anchor: 'start' };
  return { dy, anchor: time < 0.15 ? 'start' : 'middle' };
}

/** Names the latest message that a process has used, or its decision. */
function layOutLabel({ step, p, label, decision }: LaneStep, axes: LaneAxes): Scene {
  const time = axes.getTime(step);
  const { x, y } = axes.place(time, p);
  const { dy, ...offset } =
    axes.layout === 'wide' ? getLabelOffset(time, p) : { dy: time > 0.85 ? -14 : 24 };
  const text = { type: 'text', key: 'text', kind: 'row', text: label, halo: 'card', x } as const;
  const parts = [
    {
      ...text,
      ...offset,
      y: y + dy,
      colour: decision === null ? 'ink' : ['a-ink', 'b-ink'][decision],
    },
  ];
  return [{ type: 'group', key: `label ${p}`, parts }];
}

/** Returns the fraction of the time axis at which a cycle's label is centred, clear of the edges. */
export const getCycleCentre = (start: number, end: number): number =>
  Math.max(0.4, Math.min(0.6, (start + end) / 2));

/** Shades the steps of a cycle. */
function layOutCycle({ cycle, frames }: LanesView, { layout, getTime }: LaneAxes): Scene {
  if (!cycle) return [];
  const { steps, config } = frames.at(-1)!.state;
  const [start, end] = [getTime(cycle.start), getTime(steps)];
  const needsLuck = config.hatch === 'fair-coin';
  const area = { type: 'area', key: 'area', kind: 'plain', colour: 'c-wash' } as const;
  const text = { type: 'text', key: 'text', kind: 'row', colour: 'fresh-ink' } as const;
  const [top, bottom] = [start * NARROW_HEIGHT, end * NARROW_HEIGHT];
  const parts: Scene =
    layout === 'wide'
      ? [
          {
            ...area,
            x: toPercent(start),
            y: 0,
            width: toPercent(end - start),
            height: WIDE_HEIGHT,
          },
          {
            ...text,
            x: toPercent(getCycleCentre(start, end)),
            y: 18,
            text: needsLuck
              ? 'Repeats only if the coin toss does'
              : `These ${steps - cycle.start} steps can repeat forever`,
          },
        ]
      : [
          { ...area, x: 0, y: top, width: '100%', height: bottom - top },
          { ...text, x: 16, y: (top + bottom) / 2, text: 'cycle', isTurned: true },
          {
            type: 'arrow',
            key: 'back',
            kind: 'request',
            colour: 'fresh',
            from: { x: 27, y: bottom },
            to: { x: 27, y: top + 2 },
            hasHead: true,
            isBold: true,
          },
        ];
  return [{ type: 'group', key: 'cycle', parts }];
}
