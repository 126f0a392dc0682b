export interface IdleAnimation {
  /** Index of the machine. */
  readonly member: number;
  readonly kind: 'blink' | 'glance';
}

const BLINK_MS = 130;
const GLANCE_MS = 900;
/** Every nth animation is a glance. */
const GLANCE_PERIOD = 7;

/**
 * Makes machines blink in turn, each every 5 to 9 seconds, with an occasional glance. Returns the
 * function that stops it.
 */
export function startIdleAnimations(
  machineCount: number,
  shouldAnimate: () => boolean,
  show: (animation: IdleAnimation | null) => void,
): () => void {
  let timer: ReturnType<typeof setTimeout>;
  let turn = 0;
  const schedule = () => {
    const seconds = 5 + 4 * Math.random();
    timer = setTimeout(animate, (seconds * 1000) / machineCount);
  };
  const animate = () => {
    if (!shouldAnimate()) return schedule();
    turn += 1;
    const kind = turn % GLANCE_PERIOD === 0 ? 'glance' : 'blink';
    show({ member: turn % machineCount, kind });
    timer = setTimeout(
      () => {
        show(null);
        schedule();
      },
      kind === 'blink' ? BLINK_MS : GLANCE_MS,
    );
  };
  schedule();
  return () => clearTimeout(timer);
}
