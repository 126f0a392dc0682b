<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import BoardStage from './BoardStage.svelte';

const props: StageProps = $props();
</script>

<BoardStage {...props} isPlain />
