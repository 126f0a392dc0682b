import type { Bit } from '../../engine/protocol.ts';

const format = (value: number): string => String(Math.round(value * 100) / 100);

/** Returns the path of a vote around a point: a circle for 0, and a square for 1. */
export function traceVote(value: Bit, x: number, y: number, size: number): string {
  const r = size / 2;
  return value === 0
    ? `M${format(x - r)} ${format(y)}a${r} ${r} 0 1 0 ${size} 0a${r} ${r} 0 1 0 ${-size} 0`
    : `M${format(x - r)} ${format(y - r)}h${size}v${size}h${-size}z`;
}

const WAVE_POINTS = 96;

/** Returns the path of a horizontal wavy line that is centred on the origin. */
export function traceLink(length: number, amplitude: number): string {
  const points = Array.from({ length: WAVE_POINTS + 1 }, (_, i) => {
    const angle = (2 * Math.PI * i) / WAVE_POINTS;
    // The waves fade at both ends, and in the middle, where the diagonals cross.
    const y = amplitude * Math.sin(7 * angle) * Math.abs(Math.sin(angle)) ** 0.7;
    return `${format((i / WAVE_POINTS - 0.5) * length)} ${format(y)}`;
  });
  return `M${points.join('L')}`;
}
