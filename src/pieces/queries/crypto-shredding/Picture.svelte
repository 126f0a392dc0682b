<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { COLUMNS, type KeysState, type keysEngine, PLACES } from './engine.ts';
import { FILES_HEIGHT, layOutKeys, listGroups, NODE_WIDTH, TOP } from './layout.ts';

/** From top to bottom: the KMS, the wrapped KEKs, the files' columns, and the reader's cache. */
const stage = getStage<typeof keysEngine>();
const { frame, previous } = $derived(stage);
const read = $derived(frame.action?.type === 'read' ? frame.action : null);

const ACTIONS = [
  [{ type: 'backup' }, 'Take backup'],
  [{ type: 'read', place: 'backup', column: 'email' }, 'Read backup'],
  [{ type: 'read', place: 'live', column: 'email' }, 'Read live files'],
  [{ type: 'drop' }, 'Drop email column'],
  [{ type: 'destroy' }, 'Destroy email v1'],
  [{ type: 'expire' }, 'Wait 10 minutes'],
  [{ type: 'rotate' }, 'Rotate master key'],
  [{ type: 'rewrap' }, 'Rewrap DEKs'],
] as const;
const MENUS = {
  hasCache: [
    'The reader',
    [
      [true, 'caches KEKs'],
      [false, 'has no cache'],
    ],
  ],
} as const;

const countReadable = (state: KeysState) =>
  COLUMNS.map((column) => {
    const groups = listGroups(state).filter((group) => group.column === column);
    const counts = groups.map(({ isReadable, values }) => String(isReadable ? values.length : 0));
    return [`Readable ${column}s`, ...counts] as const;
  });

describePicture(() => ({
  Columns: [
    ['Column', 'Values in its files', 'Status'],
    ...listGroups(frame.state).map(({ place, column, values, status }) => [
      `${place} ${column}`,
      values.join(', ') || 'none',
      status || 'none',
    ]),
  ],
}));
</script>

{#snippet dek()}<path class="dek" d="M0-1v7h3M0 3h3M0-1a2.5 2.5 0 1 1 .01 0" />{/snippet}

<Stage height={352} panelWidth={330}>
  {#snippet picture()}
    <rect class="well" width="100%" height="68" rx="5" />
    <text class="lane" x="6" y="16">Key management service (KMS)</text>
    <rect class="well" y={TOP.cache - 4} width="100%" height="50" rx="5" />
    <text class="lane" x="6" y={TOP.cache + 40}>
      Reader’s cache{frame.state.config.hasCache ? ' of unwrapped KEKs' : ': turned off'}
    </text>
    <NodeLink title="Keys, and what each unwraps" {...layOutKeys(frame.state, read)} />
    {#each listGroups(frame.state) as { name, place, column, left, key, status, values, isReadable } (name)}
      {const x = $derived(toPercent(left + NODE_WIDTH / 2))}
      {const isRead = $derived(read?.place === place && read.column === column)}
      <text class="title" {x} y={TOP.files + 16}>
        {place}<tspan class="is-wide-only">{' files'}</tspan>
      </text>
      <text class="title" {x} y={TOP.files + 32}>
        {column}<tspan class="is-wide-only">{' column'}</tspan>
      </text>
      {#each values as value, file (file)}
        <svg {x} y={TOP.files + 48 + 17 * file} overflow="visible">
          <g class="file">
            <text class="small" x="-22" y="4.5" text-anchor="end">
              <tspan class="is-wide-only">{'file '}</tspan>{file + 1}
            </text>
            <g transform="translate(-16 0)">{@render dek()}</g>
            <text class="value" x="-10" y="4.5">{value}</text>
          </g>
        </svg>
      {/each}
      <text
        class={['title', { readable: isReadable, unreadable: key && !isReadable, soft: !key }]}
        {x}
        y={TOP.files + FILES_HEIGHT - 7}
      >
        {isRead ? (isReadable ? 'decrypted' : 'read fails') : status}
      </text>
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
    <StateTable
      columns={PLACES}
      rows={countReadable(frame.state)}
      previous={countReadable(previous.state)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="DEK of file 1, 2 or 3" width={10}>{@render dek()}</LegendItem>
      <LegendItem meaning="unwraps"><path class="link" d="M-9 0H8M3-4l5 4-5 4" /></LegendItem>
      <LegendItem meaning="this read"><path class="link used" d="M-9 0H9" /></LegendItem>
      <LegendItem meaning="cannot unwrap"><path class="link broken" d="M-9 0H9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.title {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.value {
  font-size: var(--stage-small);
}
@container (min-width: 560px) {
  .file {
    translate: 14px 0;
  }
  .file .small {
    translate: -8px 0;
  }
}
.readable {
  fill: var(--fresh-ink);
}
.unreadable {
  fill: var(--danger-ink);
}
.dek,
.link {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
}
.used {
  stroke: var(--accent);
  stroke-width: 3;
}
.broken {
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 4;
}
</style>
