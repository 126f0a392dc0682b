<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { Draft } from './draft.svelte.ts';

/** Button that brings back a replaced draft. It is absent while there is none. */
interface Props {
  draft: Pick<Draft, 'earlier' | 'restore'>;
  /** What the field holds. */
  subject?: string;
  onrestore?: () => void;
}
const { draft, subject = 'text', onrestore }: Props = $props();

function restore(): void {
  draft.restore();
  onrestore?.();
}
</script>

{#if draft.earlier}
  <Button class="as-text" data-name="restore" onclick={restore}>Restore your {subject}</Button>
{/if}
