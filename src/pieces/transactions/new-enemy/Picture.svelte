<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type enemyEngine, hasLeaked, isMemberAt, isReading, READ_STAGES } from './engine.ts';

/** The relationships at both revisions, above the stored document and what Ben receives. */
const stage = getStage<typeof enemyEngine>();
const { frame } = $derived(stage);
const now = $derived(frame.state);
const { config, read } = $derived(now);
const hasToken = $derived(config.consistency === 'token');

const storedTone = $derived(frame.action?.type === 'save' ? 'active' : 'data');

const APPLICATION_ROW = { y: 259, height: 56 };
const NODES = [
  { text: 'Document', left: 0.02, width: 0.25 },
  { text: 'Team', left: 0.45, width: 0.16 },
  { text: 'Ben', left: 0.82, width: 0.16 },
];
const getTop = (revision: number): number => 24 + (revision - 1) * 104;

function drawGraph(revision: number) {
  const stage = read?.revision === revision ? read.stage : -1;
  const reached = isMemberAt(revision) ? stage : Math.min(stage, READ_STAGES.team);
  const nodes = NODES.map((node, index) => ({
    ...node,
    name: `${node.text} ${revision}`,
    y: getTop(revision) + 44,
    height: 44,
    tone: index === reached && isReading(now) ? ('active' as const) : ('data' as const),
  }));
  const links = ['viewer', isMemberAt(revision) ? 'member' : 'removed'].map((label, index) => ({
    from: nodes[index]!.name,
    to: nodes[index + 1]!.name,
    label,
    tone:
      label === 'removed'
        ? ('broken' as const)
        : index < reached
          ? ('followed' as const)
          : ('plain' as const),
  }));
  return { nodes, links };
}

const screen = $derived.by(() => {
  if (!read) return { tone: 'empty', text: 'nothing yet' } as const;
  if (isReading(now)) return { tone: 'empty', text: 'waiting…' } as const;
  if (!isMemberAt(read.revision)) return { tone: 'done', text: 'access denied' } as const;
  if (hasLeaked(now)) return { tone: 'lost', text: 'the secret: a leak' } as const;
  return { tone: 'plain', text: read.isSecret ? 'the secret' : 'the old text' } as const;
});
const ACTIONS = [
  [{ type: 'remove' }, 'Remove Ben'],
  [{ type: 'save' }, 'Add a secret'],
  [{ type: 'refresh' }, 'Refresh cache'],
  [{ type: 'read' }, 'Read as Ben'],
] as const;

const MENUS = {
  consistency: [
    'Checks use',
    [
      ['snapshot', 'the cached permissions'],
      ['token', 'the document’s token'],
      ['latest', 'the latest permissions'],
    ],
  ],
} as const;
</script>

<Stage height={318} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <g class="permissions">
      <text class="lane" y="15">Permission service</text>
      {#each [1, 2] as revision (revision)}
        {const top = $derived(getTop(revision))}
        <rect
          class={[
            'revision',
            { checked: read?.revision === revision, future: revision > now.revision },
          ]}
          x="0.3%"
          y={top}
          width="99.4%"
          height="97"
          rx="6"
        />
        <text class="lane" x="2%" y={top + 25}>Revision {revision}</text>
        {#if revision <= now.revision}
          <NodeLink title="Revision {revision} of the permissions" {...drawGraph(revision)} />
        {:else}
          <text class="small" x="50%" y={top + 66} text-anchor="middle">not written yet</text>
        {/if}
      {/each}
      <g data-shared-id="snapshot">
        <text class="lane" x="98%" y={getTop(now.snapshot) + 25} text-anchor="end">
          ◀ in the cache
        </text>
      </g>
    </g>
    <text class="lane" y="250">Application</text>
    <g class="application">
      <DataCell
        title
        name="document"
        left={0.003}
        width={0.29}
        {...APPLICATION_ROW}
        tone={storedTone}
        heading="Document"
        text={now.isSecret ? 'the secret' : 'the old text'}
      />
      <DataCell
        title
        name="token"
        left={0.303}
        width={0.28}
        {...APPLICATION_ROW}
        tone={hasToken ? storedTone : 'empty'}
        heading="Stored token"
        text={hasToken ? `revision ${now.token}` : 'none'}
      />
      <DataCell
        title
        name="screen"
        left={0.61}
        width={0.387}
        {...APPLICATION_ROW}
        heading="Ben has received"
        {...screen}
      />
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} isDisabled={isReading(now)} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['accent', 'read by the check'],
        ['danger', 'removed or leaked'],
        ['fresh', 'correctly denied'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.revision {
  fill: var(--card);
}
.future {
  fill: var(--well);
}
.checked {
  stroke: var(--accent);
  stroke-width: 2;
}
@container (max-width: 559px) {
  .permissions,
  .application {
    --stage-label: 14px;
  }
}
</style>
