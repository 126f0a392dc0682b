/** Waits until the figure has finished the motion of a step, in which colours change late. */
export async function waitForMotion(root: HTMLElement): Promise<void> {
  const animations = root.querySelector('.stage')!.getAnimations({ subtree: true });
  const finite = animations.filter(
    ({ effect }) => effect!.getComputedTiming().endTime !== Number.POSITIVE_INFINITY,
  );
  await Promise.allSettled(finite.map(({ finished }) => finished));
  // Held values follow in the next animation frame.
  if (finite.length > 0) await new Promise(requestAnimationFrame);
}
