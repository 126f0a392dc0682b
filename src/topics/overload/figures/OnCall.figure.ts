import type { FigureSpec } from '#player/stage.ts';
import OnCallStage from './OnCallStage.svelte';

export default { title: 'On call', stage: OnCallStage, scenarios: [] } satisfies FigureSpec;
