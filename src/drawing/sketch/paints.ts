import type { Paint } from './sketch.ts';

interface Colours {
  readonly fill: string;
  readonly line: string;
  /** Colour of a label. */
  readonly ink: string;
  /** Colour of text on the fill. Default: `ink`. */
  readonly onFill?: string;
  /** Colour of a shaded area. Default: `fill`. */
  readonly area?: string;
}

const tint = (token: string, percent: number): Colours => ({
  fill: `color-mix(in oklab, var(--${token}) ${percent}%, var(--card))`,
  line: `var(--${token})`,
  ink: `var(--${token}-ink)`,
});

const identity = (token: string): Colours => ({
  ...tint(token, 0),
  fill: `color-mix(in oklab, var(--${token}) 14%, var(--${token}-wash))`,
  onFill: 'var(--ink)',
});

export const PAINTS: Readonly<Record<Paint, Colours>> = {
  plain: { fill: 'var(--card)', line: 'var(--ink)', ink: 'var(--ink)' },
  soft: { fill: 'var(--tint)', line: 'var(--edge)', ink: 'var(--soft)' },
  well: { fill: 'var(--well)', line: 'none', ink: 'var(--ink)' },
  data: { fill: 'var(--calm)', line: 'var(--calm-line)', ink: 'var(--on-calm)' },
  dark: { fill: 'var(--a)', line: 'var(--a-ink)', ink: 'var(--eye)' },
  active: {
    fill: 'var(--active)',
    line: 'var(--active-line)',
    ink: 'var(--active-ink)',
    onFill: 'var(--on-active)',
  },
  accent: { fill: 'var(--accent-wash)', line: 'var(--accent)', ink: 'var(--accent)' },
  good: { ...tint('fresh', 4), area: 'color-mix(in oklab, var(--green) 30%, var(--well))' },
  bad: { ...tint('danger', 14), area: 'color-mix(in oklab, var(--danger) 24%, var(--card))' },
  sheet: { fill: 'var(--card)', line: 'var(--hairline)', ink: 'var(--ink)' },
  done: { fill: 'var(--fresh)', line: 'var(--fresh)', ink: 'var(--eye)' },
  failed: { fill: 'var(--danger)', line: 'var(--danger)', ink: 'var(--eye)' },
  a: identity('a'),
  b: identity('b'),
  c: identity('c'),
  d: identity('d'),
  e: identity('e'),
};
