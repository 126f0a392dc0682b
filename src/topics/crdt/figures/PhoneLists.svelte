<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { toKey } from '../engine/algorithm.ts';
import { findIntrusion } from '../engine/interleaving.ts';
import { getReplica } from '../engine/session/references.ts';
import type { SessionFrame } from '../scenarios/scripted-session.ts';
import RunLegend from './sideways/RunLegend.svelte';
import { getAuthorStyle, listAuthorsByReplica } from './tree/authors.ts';
import { listLines } from './writing/lines.ts';

/** Two phones, each with its replica's text of up to six short lines. */
const { frame }: { frame: SessionFrame } = $props();
const { config, online } = $derived(frame.state);
const connection = $derived(online.includes(false) ? 'offline' : 'online');
const phones = $derived(
  config.authors.map((name, author) => {
    const replica = getReplica(frame.state, 0, author);
    const intruder = findIntrusion(replica)?.elements[0];
    return {
      title: `${name}’s phone`,
      lines: listLines(replica.doc, listAuthorsByReplica(frame.state)).slice(0, -1),
      intruderKey: intruder && toKey(intruder.id),
    };
  }),
);

describePicture(() => ({
  ...Object.fromEntries(
    phones.map(({ title, lines }) => [title, lines.map(({ text }) => text).join(', ') || 'empty']),
  ),
  Connection: connection,
}));
</script>

<Stage height={244}>
  {#snippet picture()}
    <line class={connection} x1="23%" x2="77%" y1="90" y2="90" />
    <text class="small" x="50%" y="80" text-anchor="middle">{connection}</text>
    {#each phones as { title, lines, intruderKey }, slot (slot)}
      <svg x={slot === 0 ? '23%' : '77%'} overflow="visible">
        <rect class="phone" x="-62" y="2" width="124" height="240" rx="16" />
        <line x1="-16" x2="16" y1="232" y2="232" />
        <text class="bold" y="27" text-anchor="middle">{title}</text>
        {#each lines as { key, text, spans }, i (key)}
          {@const { index } = spans[0]!.author}
          {@const y = 42 + 30 * i}
          <g
            style={getAuthorStyle(index)}
            data-shared-id="{slot} {key}"
            data-from="{1 - slot} {key}"
          >
            <rect class="item" x="-51" {y} width="102" height="24" rx={index === 0 ? 12 : 2} />
            <text x="-41" y={y + 17}>{text}</text>
          </g>
          {#if key === intruderKey}
            <rect
              class="mixed"
              x="-55"
              y={y - 3}
              width="110"
              height="60"
              rx="5"
              data-shared-id="{slot} mixed"
              data-motion-phase="2"
            />
          {/if}
        {/each}
      </svg>
    {/each}
  {/snippet}
  {#snippet legend()}<RunLegend config={{ ...config, algorithms: [] }} namesAuthors />{/snippet}
</Stage>

<style>
line,
.phone {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 2.5;
}
.offline {
  stroke: var(--edge);
  stroke-dasharray: 3 7;
}
.online {
  stroke: var(--fresh);
}
.item {
  fill: var(--own-wash);
  stroke: var(--own);
}
.item + text {
  fill: var(--own-ink);
}
.mixed {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2;
}
</style>
