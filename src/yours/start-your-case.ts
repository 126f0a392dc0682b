import { hydrate } from 'svelte';
import YourCase from './YourCase.svelte';

/** Hydrates the prerendered field. */
hydrate(YourCase, { target: document.querySelector('[data-your-case]')! });
