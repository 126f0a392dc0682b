import type { Player } from './player.svelte.ts';

interface KeyActions {
  toggleHelp(): void;
  /** Closes what is open. Returns whether anything was. */
  escape(): boolean;
}

/** Tests whether the event's target handles a key itself. `data-arrows` claims the arrow keys. */
export function handlesKeyItself(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof Element)) return false;
  if (target.matches('input:not([type=range]), textarea, select')) return key !== 'Escape';
  // Sliders other than the scrubber keep their native keys.
  if (target.matches('[type=range]') && !target.closest('.scrubber')) {
    return /^(Arrow|Home|End|Page)/.test(key);
  }
  if (key === ' ') return target.closest('button, a, summary, select, [role=button]') !== null;
  return target.closest('[role=tablist], [data-arrows]') !== null && key.startsWith('Arrow');
}

/** Handles a figure's shortcuts, and stops their propagation so that a deck does not react too. */
export function handleKey(event: KeyboardEvent, player: Player, actions: KeyActions): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (handlesKeyItself(event.target, event.key)) return;
  const handled = runShortcut(event.key, player, actions);
  if (!handled) return;
  event.preventDefault();
  event.stopPropagation();
}

function runShortcut(key: string, player: Player, actions: KeyActions): boolean {
  switch (key) {
    case 'ArrowRight':
      player.send({ type: 'STEP' });
      return true;
    case 'ArrowLeft':
      player.send({ type: 'BACK' });
      return true;
    case 'Home':
      player.send({ type: 'FIRST' });
      return true;
    case 'End':
      player.send({ type: 'LAST' });
      return true;
    case ' ':
      player.narrator.togglePlayback();
      return true;
    case '?':
      actions.toggleHelp();
      return true;
    case 'Escape':
      return actions.escape();
    default:
      return false;
  }
}
