<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { checklistEngine } from '../engine/checklist/engine.ts';
import { CONFIG_CHANGES, hasRoleConflict } from '../engine/checklist/settings.ts';
import type { IcePairConfig } from '../engine/ice/pair.ts';
import { DEVICE_KINDS, type DeviceKindId } from '../engine/kinds.ts';
import { createChecklistViews } from './checklist-view.ts';

/** Both checklists, a row for each pair of addresses, the best on top. */
const stage = getStage<typeof checklistEngine>();
const { frame, frames, controller } = $derived(stage);
const currentFrame = $derived(frames[frame.index]!);
const lists = $derived(createChecklistViews(currentFrame));
/** Maximum over the run, so that the layout is stable. */
const maxRows = $derived(
  Math.max(1, ...frames.flatMap((f) => createChecklistViews(f).map(({ rows }) => rows.length))),
);
const config = $derived(currentFrame.state.config);

/** CSS pixels down, the same for every run, or the text below would jump; across, shares of the width. */
const TOP = 28;
const LIST_HEIGHT = 230;
const ROW_HEIGHT = $derived(Math.min(48, Math.floor(LIST_HEIGHT / maxRows)));
const SHORT_STATE_LABELS = {
  Frozen: 'frozen',
  Waiting: 'waits',
  'In-Progress': 'sent',
  Succeeded: 'works',
  Failed: 'failed',
  Unanswered: 'no reply',
  Discarded: 'unused',
} as const;
const LIST_WIDTH = 0.485;
const left = (list: number) => list * (1 - LIST_WIDTH);

function configure(config: IcePairConfig) {
  controller?.configure?.(config, { pace: 'through' });
}

describePicture(() =>
  Object.fromEntries(
    lists.map(({ side, role, rows }) => [
      `Checklist of ${side.toUpperCase()}, ${role}`,
      [
        ['Candidate pair', 'Ports', 'State'],
        ...rows.map(({ local, remote, ports, stateLabel }) => [
          `${local} to ${remote}`,
          ports,
          stateLabel,
        ]),
      ],
    ]),
  ),
);
</script>

<Stage
  height={TOP + LIST_HEIGHT + 4}
  slideHeight={TOP + maxRows * ROW_HEIGHT + 4}
  overlay={controller && presses}
  settings={controller && settings}
>
  {#snippet picture()}
    {#each lists as { side, role, rows, emptyText }, i (side)}
      <text class="strong" x={toPercent(left(i))} y="17">{side.toUpperCase()}</text>
      <text class="small" x={toPercent(left(i))} dx="20" y="17">{role}</text>
      {#if rows.length === 0}<text class="small" x={toPercent(left(i))} y={TOP + 18}>
          {emptyText}
        </text>{/if}
      {#each rows as row, k (row.id)}
        {@const y = TOP + k * ROW_HEIGHT}
        <rect
          class="pair {row.state}"
          class:selected={row.selected}
          class:active={row.active}
          data-shared-id="{side}-{row.id}"
          x={toPercent(left(i))}
          width={toPercent(LIST_WIDTH)}
          {y}
          height={ROW_HEIGHT - 4}
          rx="3"
        />
        <g class:over={row.isDiscarded} class:on={row.state === 'In-Progress'}>
          <text class="what" x={toPercent(left(i))} dx="10" y={y + ROW_HEIGHT / 2 + 3}>
            {row.local} → {row.remote}
          </text>
          <text
            class="ports small mono"
            x={toPercent(left(i) + LIST_WIDTH * 0.36)}
            y={y + ROW_HEIGHT / 2 + 3}
          >
            {row.ports}
          </text>
          <text
            class="word"
            x={toPercent(left(i) + LIST_WIDTH)}
            dx="-10"
            y={y + ROW_HEIGHT / 2 + 3}
            text-anchor="end"
          >
            {row.stateLabel}
          </text>
          <text
            class="short-word"
            x={toPercent(left(i) + LIST_WIDTH)}
            dx="-8"
            y={y + ROW_HEIGHT / 2 + 3}
            text-anchor="end"
          >
            {SHORT_STATE_LABELS[row.state]}
          </text>
        </g>
      {/each}
    {/each}
  {/snippet}
  {#snippet legend()}
    <Legend>
      <li><b>host</b> local address</li>
      <li><b>srflx</b> server-reflexive (STUN)</li>
      <li><b>prflx</b> peer-reflexive</li>
      <li><b>relay</b> TURN address</li>
    </Legend>
  {/snippet}
</Stage>

{#snippet settings()}
  <div class="row">
    {#each ['a', 'b'] as const as side (side)}
      <label>
        {side.toUpperCase()} is behind
        <select
          aria-label="{side.toUpperCase()} is behind"
          value={config[side]}
          onchange={(e) =>
            configure(
              CONFIG_CHANGES.kind(config, {
                side,
                kind: e.currentTarget.value as DeviceKindId,
              }),
            )}
        >
          {#each DEVICE_KINDS as { id, title } (id)}<option value={id}>{title}</option>{/each}
        </select>
      </label>
    {/each}
    <button
      type="button"
      class="toggle"
      aria-pressed={hasRoleConflict(config)}
      onclick={() =>
        configure(CONFIG_CHANGES.roles(config, { conflict: !hasRoleConflict(config) }))}
    >
      Both controlling
    </button>
    <button
      type="button"
      class="toggle"
      aria-pressed={config.turn}
      onclick={() => configure(CONFIG_CHANGES.turn(config, { on: !config.turn }))}
    >
      TURN server
    </button>
  </div>
{/snippet}

{#snippet presses()}
  <div>
    {#each lists as { side, rows }, i (side)}
      {#each rows as { id, packet }, k (id)}
        {#if packet !== null}
          <button
            type="button"
            data-name="check-{packet}"
            aria-label={checklistEngine.describe(currentFrame.state, { type: 'drop', packet })}
            style="left: {toPercent(left(i))}; top: {TOP + k * ROW_HEIGHT}px; width: {toPercent(
              LIST_WIDTH,
            )}; height: {ROW_HEIGHT}px"
            onclick={() => controller?.act({ type: 'drop', packet })}
          ></button>
        {/if}
      {/each}
    {/each}
  </div>
{/snippet}

<style>
.pair {
  fill: var(--card);
}
.Frozen,
.Unanswered,
.Discarded {
  fill: var(--well);
}
.In-Progress {
  fill: var(--active);
}
.Succeeded {
  stroke: var(--fresh);
}
.Failed {
  stroke: var(--danger);
  stroke-dasharray: 3 2.5;
}
.selected {
  stroke: var(--fresh);
  stroke-width: 4;
}
.active:not(.selected) {
  stroke: var(--ink);
  stroke-width: 2;
  stroke-dasharray: none;
}
.over .what {
  text-decoration: line-through;
}
.on text,
.on .ports.small {
  fill: var(--on-active);
}
.what {
  font-size: 14px;
  font-weight: 600;
}
.word {
  font-size: 13px;
}
.short-word {
  display: none;
  font-size: 12px;
}
.row {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 14px;
  align-items: center;
}
@container (max-width: 799px) {
  .ports {
    display: none;
  }
}
@container (max-width: 559px) {
  .word {
    display: none;
  }
  .what {
    font-size: 12.5px;
  }
}
@container (350px <= width < 560px) {
  .short-word {
    display: inline;
  }
}
/* A long list's slide is laid out wide enough for the ports, which distinguish pairs of the same kind. */
:global(.figure:not(:has(.low))):has(.what) {
  --min-slide-width: 760px;
}
@container (min-width: 720px) {
  :global([data-min-font]) .ports {
    display: inline;
    letter-spacing: -0.07em;
  }
}
</style>
