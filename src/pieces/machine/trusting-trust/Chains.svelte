<script lang="ts">
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import { isInfected } from './compiler.ts';
import { type BinaryName, type ChainState, compareWithC2, getTitle, PARENTS } from './engine.ts';

/** All binaries as two chains, in which an arrow leads from a compiler to its output. */
interface Props {
  state: ChainState;
  isWide: boolean;
  y: number;
}
const { state, isWide, y }: Props = $props();

const PLACES: readonly (readonly [BinaryName, column: number, row: number])[] = [
  ['login', 2, 0],
  ['C0', 0, 1],
  ['C1', 1, 1],
  ['C2', 2, 1],
  ['C3', 3, 1],
  ['T', 0, 2],
  ['S1', 1, 2],
  ['S2', 2, 2],
  ['login2', 3, 2],
];
const WIDTH = 0.125;
const getLeft = (column: number) => (column * (1 - WIDTH)) / 3;
const height = $derived(isWide ? 42 : 24);
const getTop = (row: number) => y + row * (height + (isWide ? 27 : 31));
const getId = (name: string) => `${isWide ? 'wide' : 'narrow'} ${name}`;

const getTitleY = (row: number) => getTop(row) - (isWide ? 6 : 15);
const formatSource = (status: string) => (isWide ? `${status} source` : status);

const nodes = $derived(
  PLACES.map(([name, column, row]) => {
    const binary = state.binaries[name];
    const status = !binary ? 'not built' : isInfected(binary) ? 'infected' : 'clean';
    return {
      name: getId(name),
      left: getLeft(column),
      width: WIDTH,
      y: getTop(row),
      height,
      text: getTitle(name),
      tone: ({ 'not built': 'empty', infected: 'lost', clean: 'data' } as const)[status],
      ...(isWide && { heading: status }),
    };
  }),
);
const links = $derived(
  Object.entries(PARENTS).map(([target, parent]) => {
    const isLatest = state.last && 'built' in state.last && state.last.built === target;
    return {
      from: getId(parent),
      to: getId(target),
      tone: isLatest ? 'followed' : 'plain',
      label: target === 'login' ? '' : formatSource(target === 'C1' ? 'infected' : 'clean'),
    } as const;
  }),
);
</script>

<text class="small" y={getTitleY(1)}>The usual build chain</text>
<text class="small" y={getTitleY(2)}>From a second compiler</text>
<text class="small" x={toPercent(getLeft(2) + WIDTH / 2)} dx="9" y={getTop(1) - (isWide ? 9 : 15)}>
  {formatSource('clean')}
</text>
<NodeLink title={isWide ? 'Binaries, and what each builds' : null} {nodes} {links} />
{#each [['C3', 3, 1], ['S2', 2, 2]] as const as [other, column, row] (other)}
  {#if state.compared.includes(other)}
    <text
      class="result"
      x={toPercent(getLeft(column) + WIDTH / 2)}
      dx={column === 3 && !isWide ? -8 : 0}
      y={getTitleY(row)}
    >
      {other}
      {compareWithC2(state, other).length ? '≠' : '='} C2
    </text>
  {/if}
{/each}

<style>
.result {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
</style>
