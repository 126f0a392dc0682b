<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import type { DeletingFrame } from '../delete-scenarios.ts';
import { deleteView, offers } from './delete-view.ts';
import Branches from './tree/Branches.svelte';
import Leaves from './tree/Leaves.svelte';
import { stepIn } from './tree/places.ts';
import { rowsOf } from './tree/rows.ts';

/** A rule of deletion, what it does to each copy’s tree, and which promises it keeps. */
const { frame, frames, scenario, controller }: StageProps = $props();
const run = $derived(frames as readonly DeletingFrame[]);
const here = $derived(run[frame.index]!);
const view = $derived(deleteView(here));
/** The letter that a reader has picked in one of the copies. */
let picked = $state.raw<{ readonly copy: number; readonly key: string } | null>(null);
/** Those that are pointed to, which light up everywhere. */
let lit = $state.raw<readonly string[]>([]);

/** CSS pixels. */
const HEAD = 24;
const ROOM = 190;
const most = $derived(
  Math.max(
    5,
    ...run.flatMap((of) => deleteView(of).copies.map(({ tree }) => rowsOf(tree).rows.length)),
  ),
);
const trees = $derived(
  view.copies.map(({ tree }, copy) => ({
    copy,
    tree: rowsOf(tree),
    rule: tree.rules[0] ?? [],
    place: { left: (copy * 100) / view.copies.length, top: HEAD, step: stepIn(ROOM, most) },
  })),
);
/** A letter that is gone cannot stay picked. */
const chosen = (copy: number) =>
  picked?.copy === copy &&
  view.copies[copy]!.tree.letters.some(({ key, deleted }) => key === picked!.key && !deleted)
    ? picked.key
    : null;
const lost = (copy: number) => view.copies[copy]!.gone.filter((letter) => letter.lost);
const pick = (copy: number, key: string) =>
  (picked = picked?.copy === copy && picked.key === key ? null : { copy, key });
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEAD + ROOM + 38} overlay={controller && presses}>
  {#snippet picture()}
    {#each trees as { copy, tree, place, rule } (copy)}
      {@const { name } = view.copies[copy]!.author}
      <text class="lane" x="{place.left}%" y="15">{name}’s copy</text>
      <Branches name={copy} {tree} {place} />
      {@const gone = lost(copy).map(({ value }) => value)}
      <text class="small" class:lost={gone.length > 0} data-shared-id="rule {copy}" data-motion-phase="2" y={HEAD + ROOM + 14}>
        {#each gone.length > 0 ? [`lost: ${gone.join(' ')}`] : rule as line, i (i)}<tspan x="{place.left}%" dy={i * 17}>{line}</tspan>{/each}
      </text>
    {/each}
  {/snippet}
  {#snippet panel()}
    <ul class="promises">
      {#each view.guarantees as { words, kept } (words)}<li class:broken={!kept}>{kept ? '✓' : '✗'} {words}</li>{/each}
    </ul>
    <p><strong>{view.verdict}</strong></p>
    <div class="choices" role="group" aria-label="Deleting a letter">
      <span>Deleting a letter:</span>
      {#each view.rules as { rule, name, chosen: current } (rule)}
        <button type="button" class="told" data-name="rule-{rule}" aria-pressed={current} disabled={!controller} onclick={() => !current && controller?.act({ type: 'rule', rule })}><span>{name}</span></button>
      {/each}
    </div>
    {#if controller}
      <div class="copies">
        {#each view.copies as { author, waiting }, copy (author.place)}
          <section>
            <h3>{author.name}</h3>
            {#each waiting as { key, deletion, value, ready, says, action } (`${key} ${deletion}`)}
              <button type="button" data-name="deliver-{copy}-{key}" disabled={!ready} onclick={() => controller.act(action)}>Deliver {deletion ? `the deletion of ${value}` : value}<span class="visually-hidden">. {says}</span></button>
            {/each}
            {#each offers(here.state, copy, chosen(copy)) as { action, text, says }, i (says)}
              <button type="button" data-name="offer-{copy}-{i}" onclick={() => controller.act(action)}>{text}<span class="visually-hidden">. {says}</span></button>
            {/each}
            {#if chosen(copy) === null}<span class="soft">or press a letter of the tree</span>{/if}
          </section>
        {/each}
      </div>
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  {#each trees as { copy, tree, place } (copy)}
    <Leaves
      name={copy}
      label="{view.copies[copy]!.author.name}’s letters"
      {tree}
      {place}
      lit={[...lit, chosen(copy) ?? '']}
      onlight={(keys) => (lit = keys)}
      onpick={(key) => pick(copy, key)}
    />
  {/each}
{/snippet}

<style>
  .lost,
  .broken {
    font-weight: 700;
    fill: var(--danger-ink);
    color: var(--danger-ink);
  }
  .promises {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 24px;
    margin: 0 0 6px;
    padding: 0;
    list-style: none;
  }
  .choices,
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-wash);
  }
  .copies {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
    gap: 10px 30px;
    margin-top: 12px;
  }
  h3 {
    flex-basis: 100%;
    margin: 0;
  }
  .soft {
    color: var(--soft);
  }
</style>
