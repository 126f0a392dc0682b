<script lang="ts">
import Machine from '../Machine.svelte';
import type { Paint } from '../paints.ts';
import { PAINTS } from '../paints.ts';

/** Small machine in the colour of its identity, centred at the origin. */
interface Props {
  /** One letter, or an empty string for the head alone. */
  name: string;
  paint: Paint;
}
const { name, paint }: Props = $props();
</script>

<g style:--tile={PAINTS[paint].line}>
  <Machine width={26} height={36} isHeadOnly={!name}>
    <text class="heading" y="5.5" text-anchor="middle">{name}</text>
  </Machine>
</g>
