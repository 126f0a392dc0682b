import type { FigureSpec } from '#player/stage.ts';
import MendStage from './MendStage.svelte';

export default { title: 'Mend it', stage: MendStage, scenarios: [] } satisfies FigureSpec;
