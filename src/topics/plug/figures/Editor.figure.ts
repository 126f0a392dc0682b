import type { FigureSpec } from '#player/stage.ts';
import EditorStage from './EditorStage.svelte';

export default { title: 'Save it', stage: EditorStage, scenarios: [] } satisfies FigureSpec;
