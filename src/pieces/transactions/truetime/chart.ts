import { scaleLinear } from 'd3-scale';
import { columns, xRange } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { A, B } from './clocks.ts';
import { getInterval, getTiming, T1_TIME, type TimeState } from './model.ts';

export const [TOP, BOTTOM] = [48, 262];
export const FIRST_TIME = 4;

/** Place and scales of one trial's chart of timestamps against real time. */
export interface Chart {
  readonly state: TimeState;
  readonly left: number;
  readonly right: number;
  readonly lastTime: number;
  readonly lowest: number;
  readonly highest: number;
  toX(time: number): number;
  /** Timestamps outside the chart are placed on its edge. */
  toY(stamp: number): number;
}

/** Places the current trial's chart, followed by the earlier one's if there is room. */
export function placeCharts(canvas: Canvas, current: TimeState): Chart[] {
  const states =
    current.earlier && !canvas.isNarrow
      ? [current, { ...current, trial: current.earlier }]
      : [current];
  const intervals = states.flatMap((state) => [
    getInterval(state, A, T1_TIME),
    getInterval(state, B, getTiming(state).t2Time),
  ]);
  const lowest = Math.min(2, ...intervals.map(({ earliest }) => earliest - 2));
  const highest = Math.max(27, ...intervals.map(({ latest }) => latest + 5));
  const lastTime = Math.max(26, ...states.map((state) => getTiming(state).t2Time + 5));
  const panels = columns(canvas, states.length, 8);
  return states.map((state) => {
    const panel = panels[states.length > 1 && state.trial.waits ? 1 : 0]!;
    const [left, right] = xRange(panel);
    const { plot } = columns(panel, { ticks: 32, plot: '1fr', margin: 10 });
    return {
      state,
      left,
      right,
      lastTime,
      lowest,
      highest,
      toX: scaleLinear([FIRST_TIME, lastTime], xRange(plot)),
      toY: scaleLinear([lowest, highest], [BOTTOM, TOP]).clamp(true),
    };
  });
}
