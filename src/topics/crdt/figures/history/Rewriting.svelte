<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import type { RewritingView } from './merging-view.ts';

/** The place of an edit as it is rewritten past others, one below the other. */
interface Props {
  name: string;
  view: RewritingView;
  /** CSS pixels. */
  top: number;
  room: number;
}
const { name, view, top, room }: Props = $props();
const step = $derived(Math.min(40, room / (view.past.length + 2)));
const height = $derived(Math.min(28, step * 0.8));
const rewritten = $derived(view.past.at(-1)?.to ?? null);
const y = (row: number) => top + (row + 0.5) * step;
</script>

{#snippet place(at: number | null, row: number, look: string)}
  <svg x="82%" y={y(row)} overflow="visible"><text class="mono at {look}" y="6">at {at ?? '?'}</text></svg>
{/snippet}

<SharedElement name="{name} edit" x="36%" y={y(0)}><Letter text={view.edit.text} author={view.edit.author} {height} /></SharedElement>
{@render place(view.edit.at, 0, rewritten === null ? '' : 'old')}
{#each view.past as { edit, to }, i (edit.key)}
  <svg x="0" y={y(i + 1)} overflow="visible"><text class="small" y="5">past</text></svg>
  <svg x="44%" y={y(i + 1)} overflow="visible"><Letter text={edit.text} author={edit.author} height={height * 0.86} /></svg>
  {@render place(to, i + 1, i === view.past.length - 1 && to !== null ? 'new' : '')}
{/each}

<style>
  .at {
    text-anchor: middle;
    font-size: 16px;
    font-weight: 700;
  }
  .old {
    text-decoration: line-through;
    fill: var(--danger-ink);
  }
  .new {
    fill: var(--active-ink);
    font-size: 19px;
  }
</style>
