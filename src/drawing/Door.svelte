<script lang="ts">
/** Door in a wall, hinged at the origin: red if closed, green if open. */
interface Props {
  /** Shared element ID, the same in all frames. */
  name: string;
  open: boolean;
  /** Side towards which the door opens. */
  opensTo: 'left' | 'right';
  /** Height in CSS pixels. */
  height: number;
}
const { name, open, opensTo, height }: Props = $props();
const direction = $derived(opensTo === 'right' ? 1 : -1);
const end = $derived(open ? `${direction * height * 0.92} ${height * 0.32}` : `0 ${height - 4}`);
</script>

<path class={{ open }} data-shared-id={name} data-motion-phase="2" d="M0 2L{end}" />

<style>
path {
  fill: none;
  stroke: var(--danger);
  stroke-width: 7;
  stroke-linecap: round;
}
.open {
  stroke: var(--fresh);
}
/* Two doors that open to each other must not meet. */
@container (max-width: 500px) {
  .open {
    scale: 0.7 1;
  }
}
</style>
