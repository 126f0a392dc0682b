<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import type { SyncFrame } from '../../engine/engine.ts';
import { findLatestMessage } from './http-view.ts';

/** The HTTP message that was sent or delivered last. */
interface Props {
  history: readonly SyncFrame[];
  /** Whether a slide shows the headers. Of a figure's two copies of this panel, only one may. */
  isOnSlide?: boolean;
}
const { history, isOnSlide = false }: Props = $props();
const latest = $derived(findLatestMessage(history));

provideFacts(() =>
  (isOnSlide && latest ? latest.message.headers : []).map(([name, value]) => ({
    name,
    value: value || 'empty',
    isCurrent: true,
  })),
);
</script>

<section>
  <h3>{latest?.heading ?? 'No HTTP message yet'}</h3>
  {#if latest}
    {const { startLine, headers, body } = $derived(latest.message)}
    <code>
      <b>{startLine}</b>
      {#each headers as [name, value] (name)}
        <span>
          {name}: {#if value}<b>{value}</b>{:else}<i>(empty)</i>{/if}
        </span>
      {/each}
      {#if body}<span><i>(body)</i> <b>{body}</b></span>{/if}
    </code>
  {/if}
</section>

<style>
section {
  box-sizing: content-box;
  min-height: 110px;
  margin-top: 4px;
  padding-top: 4px;
  border-top: 1px solid var(--rule);
}
h3 {
  margin: 0;
  font: 700 13px / 20px var(--sans);
}
code {
  display: grid;
  padding: 0;
  background: none;
  font-size: 12px;
  line-height: 15px;
}
i {
  color: var(--soft);
  font-family: var(--sans);
  font-style: normal;
}
</style>
