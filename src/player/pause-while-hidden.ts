import type { Player } from './player.svelte.ts';

/** Pauses playback when the tab is hidden or `root` leaves the viewport. Returns the cleanup. */
export function pauseWhileHidden(player: Player, root: HTMLElement): () => void {
  // A figure that follows the text must not stop short of the passage's frame.
  const pause = () => player.playEnd !== null && player.send({ type: 'PAUSE' });
  const onVisibilityChange = () => document.hidden && pause();
  document.addEventListener('visibilitychange', onVisibilityChange);
  const observer = new IntersectionObserver(([entry]) => !entry?.isIntersecting && pause());
  observer.observe(root);
  return () => {
    observer.disconnect();
    document.removeEventListener('visibilitychange', onVisibilityChange);
  };
}
