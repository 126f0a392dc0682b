<script lang="ts">
import { formatCount } from '#core/format.ts';
import { isolate } from '../../../engine/sim/phrases.ts';
import type { Operation } from './entries.ts';
import { formatName, formatOperation } from './format.ts';

/** The operations of a list as they were read. */
const { operations }: { operations: readonly Operation[] } = $props();
const id = $props.id();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to scroll a long list) -->
<div role="group" aria-labelledby={id} tabindex="0">
  <span {id}>Read as {formatCount(operations.length, 'operation')}:</span>
  <ol>
    {#each operations as operation, i (i)}
      <li>{formatOperation(operation, (name) => isolate(formatName(name)))}</li>
    {/each}
  </ol>
</div>

<style>
div {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 4px;
  max-height: clamp(70px, 100vh - 600px, 130px);
  overflow-y: auto;
  color: var(--ink);
  font-size: 13px;
  line-height: 18px;
}
ol {
  display: contents;
  list-style: none;
}
li {
  margin: 0;
  padding: 0 4px;
  border-radius: 4px;
  background: var(--well);
  overflow-wrap: anywhere;
}
</style>
