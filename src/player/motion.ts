import type { Interpolation } from './interpolation.svelte.ts';
import {
  isAlike,
  layOver,
  type Shift,
  shiftInto,
  shiftTo,
  stays,
  type Thing,
  type Things,
  thingsIn,
} from './things.ts';

/**
 * The way between two frames. The page holds the new frame from the start; what is played over
 * it, with the browser's own animations, sets out from where everything stood in the old one.
 * A stage only gives its parts names:
 *
 * - `data-shared-id="packet-7"`: the same name in both frames is the same thing, and it travels.
 * - `data-from="hat-2"`: a new thing sets out from that one; else it appears after the others.
 * - `data-to="wall-4"`: a thing that is gone ends there; else it fades.
 * - `data-route="across"`: it goes as a wire runs, across and then up or down; `"down"` the other way round.
 * - `data-motion-phase="2"`: it is a consequence, and moves and changes in the last part of the step.
 *
 * A thing keeps the look of its old class until it has arrived: see the styles of `StageFrame`.
 * Things are never in one another. What lies behind others is always there, and its class says
 * whether it shows: what is gone is drawn over all the rest while it fades.
 */

/** Milliseconds from frame to frame. Every animation takes as long, so that any can be held. */
const STEP = 600;
/** How far into a step things set out, and when they have arrived. */
const SET_OUT = 0.12;
const ARRIVED = 0.65;
type Part = readonly [start: number, end: number];
const WAY: Part = [SET_OUT, ARRIVED];
const OUTCOME: Part = [ARRIVED, 1];

/** How a frame is reached. */
export interface Pace {
  /** 1 for a reader's own step. */
  readonly speed: number;
  /** The same way backwards: what came of it is undone first. */
  readonly back: boolean;
}

/** Whether anybody would see it, and wants to. */
export function isWatched(figure: Element): boolean {
  const { top, bottom } = figure.getBoundingClientRect();
  return (
    bottom > 0 &&
    top < innerHeight &&
    !document.hidden &&
    document.documentElement.dataset.motion !== 'off' &&
    !matchMedia('(prefers-reduced-motion: reduce)').matches
  );
}

const keyframe = ({ x, y, form }: Shift): Keyframe => ({ translate: `${x}px ${y}px`, ...form });
const isSame = (a: Shift, b: Shift) =>
  Math.hypot(a.x - b.x, a.y - b.y) < 0.5 && JSON.stringify(a.form) === JSON.stringify(b.form);
const REST: Shift = { x: 0, y: 0 };

/** An element may have been handed on to another thing, and shows that one now. */
const isNamed = ({ element }: Thing, name: string) => element.dataset.sharedId === name;

export class Motion {
  readonly #stage: HTMLElement;
  readonly #between: Interpolation;
  #pace: Pace = { speed: 1, back: false };
  #before: Things | null = null;
  #film: Animation[] = [];
  /** Things of another class than before, which they show when they have arrived. */
  #turning: Element[] = [];
  /** Holds what is gone from the picture for as long as it can still be seen. */
  #gone: Element | null = null;

  constructor(stage: HTMLElement, between: Interpolation) {
    this.#stage = stage;
    this.#between = between;
  }

  /** Before an update: notes where everything is. */
  prepare(pace: Pace): void {
    const figure = this.#stage.parentElement!;
    if (!isWatched(figure)) return;
    this.#pace = pace;
    this.#before = thingsIn(figure);
    this.#between.begin();
  }

  /** After it: everything is back where it was, and sets out. */
  play(): void {
    const before = this.#before;
    if (!before) return;
    this.#before = null;
    this.#turn(before);
    const now = thingsIn(this.#stage.parentElement!);
    // What a style sheet has hidden is not seen to go.
    const gone = [...before.values()].filter(
      ({ element, box }) => !element.isConnected && box.width + box.height > 0,
    );
    if (gone.length > 0) this.#gone = layOver(this.#stage, gone);
    const travels = this.#pace.back ? this.#tell(now, before) : this.#tell(before, now);
    this.#run(this.#between.checkRunning() || travels);
  }

  /** At once, wherever it is. */
  finish(): void {
    this.#before = null;
    for (const animation of this.#film) animation.cancel();
    this.#film = [];
    this.#gone?.remove();
    this.#gone = null;
    for (const element of this.#turning) element.removeAttribute('data-turning');
    this.#turning = [];
    this.#between.progress = 1;
  }

  /** Asks for transitions, before the browser has seen the new classes. */
  #turn(before: Things): void {
    for (const { element, state } of before.values()) {
      if (!element.isConnected || element.getAttribute('class') === state) continue;
      element.setAttribute('data-turning', '');
      this.#turning.push(element);
    }
  }

  /** Plays what leads from one frame to the next. Whether anything travels. */
  #tell(earlier: Things, later: Things): boolean {
    let travels = false;
    for (const [name, end] of later) {
      const start = earlier.get(name);
      if (start) travels = this.#travel(name, start, end) || travels;
      else if (isNamed(end, name)) travels = this.#enter(end, earlier, later) || travels;
    }
    for (const [name, start] of earlier) {
      if (later.has(name) || !isNamed(start, name)) continue;
      travels = this.#leave(start, earlier, later) || travels;
    }
    return travels;
  }

  #travel(name: string, start: Thing, end: Thing): boolean {
    if (stays(start, end)) return false;
    const here = this.#pace.back ? start : end;
    const drawn =
      start.element === end.element ? [here] : [start, end].filter((t) => isNamed(t, name));
    let travels = false;
    for (const thing of drawn) {
      const [from, to] = [shiftTo(thing, start), shiftTo(thing, end)];
      if (isSame(from, to)) continue;
      this.#go(thing, from, to, isAlike(start, end) ? undefined : [ARRIVED, ARRIVED]);
      travels ||= thing.element.dataset.motionPhase !== '2';
    }
    // Drawn anew, it is the old one until it has arrived.
    if (drawn.length > 1) {
      this.#shoot(start.element, { opacity: 1 }, { opacity: 0 }, [ARRIVED, ARRIVED]);
      this.#shoot(end.element, { opacity: 0 }, { opacity: 1 }, [ARRIVED, ARRIVED]);
    }
    return travels;
  }

  #enter(thing: Thing, earlier: Things, later: Things): boolean {
    const { from = '' } = thing.element.dataset;
    const source = earlier.get(from) ?? later.get(from);
    if (!source) {
      this.#shoot(thing.element, { opacity: 0 }, {}, OUTCOME);
      return false;
    }
    this.#go(thing, shiftInto(thing, source.box), REST);
    this.#shoot(thing.element, { opacity: 0 }, { opacity: 1 }, [SET_OUT / 2, SET_OUT]);
    return true;
  }

  #leave(thing: Thing, earlier: Things, later: Things): boolean {
    const { to = '', motionPhase: beat } = thing.element.dataset;
    const target = later.get(to) ?? earlier.get(to);
    if (target) this.#go(thing, REST, shiftInto(thing, target.box));
    const waits = target || beat === '2';
    const part: Part = waits ? [ARRIVED, ARRIVED + 0.1] : [SET_OUT, ARRIVED / 2];
    this.#shoot(thing.element, { opacity: 1 }, { opacity: 0 }, part);
    return target !== undefined;
  }

  #go({ element }: Thing, from: Shift, to: Shift, at?: Part): void {
    const part = at ?? (element.dataset.motionPhase === '2' ? OUTCOME : WAY);
    const corners: Record<string, Keyframe> = {
      across: { translate: `${to.x}px ${from.y}px` },
      down: { translate: `${from.x}px ${to.y}px` },
    };
    const corner = corners[element.dataset.route ?? ''];
    this.#shoot(element, keyframe(from), keyframe(to), part, corner);
  }

  /** Stands still but in one part of the step. */
  #shoot(element: Element, from: Keyframe, to: Keyframe, [start, end]: Part, via?: Keyframe): void {
    const frames: Keyframe[] = [
      { ...from, offset: 0 },
      { ...from, offset: start, easing: 'ease-in-out' },
      ...(via ? [{ ...via, offset: (start + end) / 2, easing: 'ease-in-out' }] : []),
      { ...to, offset: end },
      { ...to, offset: 1 },
    ];
    const direction = this.#pace.back ? 'reverse' : 'normal';
    this.#film.push(element.animate(frames, { duration: STEP, fill: 'both', direction }));
  }

  #run(travels: boolean): void {
    const { speed, back } = this.#pace;
    this.#shoot(this.#stage, {}, {}, WAY);
    const clock = this.#film.at(-1)!;
    clock.onfinish = () => this.finish();
    const looks = this.#transitions();
    // Nobody waits for what does not travel; and on the way back its end is the beginning.
    if (back || !travels) for (const look of looks) look.currentTime = ARRIVED * STEP;
    if (!back && !travels) for (const shot of this.#film) shot.currentTime = ARRIVED * STEP;
    this.#film.push(...looks);
    for (const animation of this.#film) animation.playbackRate = speed * (back ? 2 : 1);
    if (this.#between.progress < 1) this.#follow(clock);
  }

  /** Of what turns into another look. Asked once: each question has the page styled. */
  #transitions(): readonly Animation[] {
    if (this.#turning.length === 0) return [];
    const all = this.#stage.parentElement!.getAnimations({ subtree: true });
    return all.filter((animation) => {
      const { target } = animation.effect as KeyframeEffect;
      return animation instanceof CSSTransition && target!.closest('[data-turning]');
    });
  }

  /** What runs keeps to the same clock, so that it can be held as well. */
  #follow(clock: Animation): void {
    if (!this.#film.includes(clock)) return;
    const progress = clock.effect?.getComputedTiming().progress ?? 1;
    const way = Math.min(1, Math.max(0, (progress - SET_OUT) / (ARRIVED - SET_OUT)));
    const eased = way * way * (3 - 2 * way);
    this.#between.progress = this.#pace.back ? 1 - eased : eased;
    requestAnimationFrame(() => this.#follow(clock));
  }
}
