import { tick } from 'svelte';

/**
 * Resolves once the script of the shared libraries has run. Importing this module first gives that
 * script a task of its own: with the player's, it blocks a slow phone for over 100 ms.
 */
export const whenLoaded = (): Promise<void> => tick();
