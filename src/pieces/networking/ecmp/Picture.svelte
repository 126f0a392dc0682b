<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LetterRow from '#drawing/LetterRow.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { countBroken, type ecmpEngine, getFate, TARGETS } from './engine.ts';
import { ALGORITHMS, BALANCER_NAMES, countMoved } from './model.ts';
import Network from './Network.svelte';

/** The router's choice for each connection at the top, and the path of one packet below. */
const stage = getStage<typeof ecmpEngine>();
const { frame } = $derived(stage);
const { config, before, hops, packet, haveAllSent, isRouteRemoved } = $derived(frame.state);

const NAMES = { threshold: 'Equal ranges', modulo: 'Modulo', resilient: 'Resilient' };
const MENUS = {
  algorithm: [
    'Router’s hashing',
    ALGORITHMS.map((algorithm) => [algorithm, NAMES[algorithm]] as const),
  ],
  target: [
    'Which one leaves',
    TARGETS.map((target) => [target, `Balancer ${BALANCER_NAMES[target]}`] as const),
  ],
  lookup: [
    'Balancers use',
    [
      ['table', 'Their own tables'],
      ['hash', 'A shared hash'],
    ],
  ],
} as const;

const broken = $derived(haveAllSent ? countBroken(frame.state) : 0);
const countMovedSoFar = (algorithm: (typeof ALGORITHMS)[number]): number =>
  isRouteRemoved ? countMoved(algorithm, config.target) : 0;
const moved = $derived(countMovedSoFar(config.algorithm));

function getTone(connection: number) {
  const isFollowed = packet?.connection === connection;
  if (isFollowed && packet?.place === 'lost') return 'lost';
  if (haveAllSent) return getFate(frame.state, connection) === 'delivered' ? 'done' : 'lost';
  if (isFollowed) return 'active';
  return hops[connection] === before[connection] ? 'data' : 'plain';
}

describePicture((mark) => ({
  'Connections moved': moved,
  Connections: [
    ['Connection', 'First balancer', 'Balancer now'],
    ...hops.map((hop, i) => [
      i + 1,
      BALANCER_NAMES[before[i]!],
      mark(BALANCER_NAMES[hop], getTone(i)),
    ]),
  ],
}));
</script>

<Stage height={366}>
  {#snippet picture()}
    <text class="heading" y="12">
      Connections 1 to 20<tspan class="is-wide-only">, sorted by hash,</tspan> and their first balancer
    </text>
    <LetterRow
      title={null}
      cells={before.map((hop) => ({ text: BALANCER_NAMES[hop]!, tone: 'data' }))}
      y={33}
      height={22}
      firstNumber={1}
    />
    <text class="heading" y="72">Their balancer now</text>
    <text class={['heading', { wrong: broken > 0 }]} x="100%" y="72" text-anchor="end">
      {moved} moved{haveAllSent ? `, ${broken} ${isRouteRemoved ? 'reset' : 'lost'}` : ''}
    </text>
    <LetterRow
      title={null}
      cells={hops.map((hop, connection) => ({
        text: BALANCER_NAMES[hop]!,
        tone: getTone(connection),
      }))}
      y={78}
      height={22}
    />
    <Network network={frame.state} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'withdraw' }, 'Withdraw route'],
        [{ type: 'crash' }, 'Crash balancer'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Connections moved by each method"
      bars={ALGORITHMS.map((algorithm) => ({
        name: NAMES[algorithm],
        value: countMovedSoFar(algorithm),
        isCurrent: algorithm === config.algorithm,
      }))}
      max={hops.length}
      isCompact
      format={(count) => (isRouteRemoved ? `${count} of ${hops.length}` : '?')}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'not moved'],
        ['card', 'moved'],
        ['active', 'sending'],
        ['fresh', 'delivered'],
        ['danger', 'reset or lost'],
      ]}
    />
  {/snippet}
</Stage>
