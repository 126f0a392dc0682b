<script lang="ts">
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import { findOwner, listStack, type StackState } from './engine.ts';

/** The stack at one step, as a chain from `top`. Horizontal values are fractions of the picture. */
interface Props {
  /** Prefix of the shared IDs. */
  name: string;
  state: StackState;
  left: number;
  width: number;
  y: number;
  isTopChanged: boolean;
}
const { name, state, left, width, y, isTopChanged }: Props = $props();

const pitch = $derived(width * 0.255);
const nodes = $derived([
  {
    name: `${name} top`,
    left,
    width: width * 0.235,
    y,
    height: 28,
    text: 'top',
    tone: isTopChanged ? 'active' : 'plain',
  } as const,
  ...listStack(state).map((node, i) => ({
    name: `${name} ${node}`,
    left: left + width * 0.09 + (i + 1) * pitch,
    width: width * 0.145,
    y,
    height: 28,
    text: node,
    tone: findOwner(state, node) < 0 ? ('data' as const) : ('lost' as const),
  })),
]);
const links = $derived(nodes.slice(1).map((node, i) => ({ from: nodes[i]!.name, to: node.name })));
</script>

<NodeLink title={null} {nodes} {links} />
{#if nodes.length === 1}
  <text class="small" x={toPercent(left + pitch)} dx="4" y={y + 19}>is null</text>
{/if}
