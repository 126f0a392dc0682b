import { getContext, onMount, setContext } from 'svelte';

/**
 * Values of a continuous quantity, such as time or bytes, in the previous and the current frame.
 */
interface Tween {
  from: number;
  to: number;
  /** Smallest change that is interpolated; 0 if every change is. */
  readonly minChange: number;
}

/** Transition of a stage's continuous values between two frames. */
export class Interpolation {
  readonly tweens = new Set<Tween>();
  /** Fraction of the transition that has elapsed, from 0 to 1. */
  progress = $state(1);

  /**
   * Starts a transition from the current values, or from where the previous transition was at the
   * fraction `reached`. Call before the frame changes.
   */
  begin(reached = 1): void {
    if (this.tweens.size === 0) return;
    for (const tween of this.tweens)
      tween.from = tween.to - (tween.to - tween.from) * (1 - reached);
    this.progress = 0;
  }

  /** Whether a value with a `minChange` is interpolated, and so moves the shared elements itself. */
  get movesSharedElements(): boolean {
    return [...this.tweens].some(
      ({ from, to, minChange }) => minChange > 0 && Math.abs(to - from) >= minChange,
    );
  }

  /**
   * Returns whether the transition runs, and ends it if no value changed. Call after the update.
   */
  checkRunning(): boolean {
    if (![...this.tweens].some(({ from, to }) => from !== to)) this.progress = 1;
    return this.progress < 1;
  }
}

const KEY = Symbol('between');

export function provideInterpolation(): Interpolation {
  return setContext(KEY, new Interpolation());
}

/**
 * Returns a getter that interpolates a continuous value between frames. Elements positioned by it
 * must not be shared elements, or they would be animated twice. With `minChange` they may be: a
 * smaller change is animated by the shared elements alone, and any other by the value alone.
 */
export function interpolate(value: () => number, minChange = 0): () => number {
  const interpolation = getContext<Interpolation | undefined>(KEY);
  if (!interpolation) return value;
  const tween: Tween = { from: 0, to: 0, minChange };
  onMount(() => {
    interpolation.tweens.add(tween);
    return () => interpolation.tweens.delete(tween);
  });
  $effect(() => {
    tween.to = value();
  });
  return () => {
    const { progress } = interpolation;
    const isImmediate = progress === 1 || Math.abs(value() - tween.from) < minChange;
    return isImmediate ? value() : tween.from + (value() - tween.from) * progress;
  };
}
