import { createContext } from 'svelte';

/** Svelte context with a function that returns the caption of the frame that a stage draws. */
export const [getFrameCaption, setFrameCaption] = createContext<() => string>();
