import { createContext } from 'svelte';
import type { ViewName } from './view.ts';

/** Svelte context with the function that opens a figure's view; absent outside a figure. */
export const [getViewOpener, setViewOpener, hasViewOpener] =
  createContext<(name: ViewName) => void>();
