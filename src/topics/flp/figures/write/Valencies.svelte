<script lang="ts">
import type { InputValencies, InputValency } from '../../engine/custom/input-valencies.ts';
import type { Valency } from '../../engine/valency.ts';
import ValencyIcon from '../ValencyIcon.svelte';

/** The eight input vectors, grouped by the decisions that they can reach. */
interface Props {
  valencies: InputValencies;
  /** Room for one line, for a line with its heading, or for a line per group. */
  size: 'line' | 'headed' | 'list';
}
const { valencies, size }: Props = $props();

const GROUPS: readonly (readonly [InputValency, icon: Valency, text: string])[] = [
  ['bivalent', 'bivalent', 'bivalent'],
  ['zero', 'zero', '0-valent'],
  ['one', 'one', '1-valent'],
  ['blocked', 'blocked', 'never decided'],
  ['zero-found', 'open', 'only 0 found'],
  ['one-found', 'open', 'only 1 found'],
  ['none-found', 'open', 'no decision found'],
];
const isIncomplete = $derived(valencies.some(([, valency]) => valency.endsWith('found')));
</script>

<div class="valencies {size}">
  <p class={{ 'visually-hidden': size === 'line' }}>
    <b>Valency of the inputs of p0, p1 and p2.</b>
    {#if isIncomplete}The search is incomplete, so more may be bivalent.{/if}
  </p>
  <ul>
    {#each GROUPS as [group, icon, text] (group)}
      {const members = $derived(valencies.filter(([, valency]) => valency === group))}
      {#if members.length > 0}
        <li data-valency={group}>
          <ValencyIcon valency={icon} size={size === 'list' ? 24 : 16} />
          {text}:
          <b>{members.map(([inputs]) => inputs).join(', ')}</b>
        </li>
      {/if}
    {/each}
  </ul>
</div>

<style>
.valencies {
  margin: 3px 0 2px;
  font-size: 13px;
}
.valencies p {
  margin: 0 0 2px;
  line-height: 1.25;
}
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 12px;
  margin: 0;
  padding: 0;
  line-height: 17px;
}
li {
  display: flex;
  align-items: center;
  gap: 4px;
}
.list {
  margin-top: 14px;
  font-size: 15px;
}
.list ul {
  flex-direction: column;
  gap: 8px;
  margin-top: 8px;
}
</style>
