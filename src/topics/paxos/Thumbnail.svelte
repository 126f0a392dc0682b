<script lang="ts">
import Hat from '#drawing/Hat.svelte';
import Value from '#drawing/Value.svelte';

/** Three members’ rows, a column for each ballot, and a promise between two of them. */
const columns = [55, 89, 123, 157];
const rows = [27, 61, 95];
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each rows as y (y)}
    {#each columns as x (x)}<rect
        class="cell"
        x={x - 15}
        y={y - 15}
        width="30"
        height="30"
        rx="3"
      />{/each}
  {/each}
  <rect class="wall" x="138.500" y="12" width="3.500" height="98" />
  <g transform="translate(89 26)"><Value colour="green" size={25} /></g>
  {#each [[123, 60], [123, 94], [157, 60]] as [x, y] (`${x} ${y}`)}
    <g transform="translate({x} {y})"><Value colour="blue" size={27} /></g>
  {/each}
  <g transform="translate(157 50)"><Hat width={26} /></g>
</svg>

<style>
.cell {
  fill: var(--card);
}
.wall {
  fill: var(--wall);
}
</style>
