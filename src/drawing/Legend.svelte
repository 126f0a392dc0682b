<script lang="ts">
/** Colour legend, for shapes that cannot be labelled directly. */
interface Props {
  /** Name of each colour's CSS custom property, without dashes, and its meaning. */
  colours: readonly (readonly [token: string, meaning: string])[];
}
const { colours }: Props = $props();
</script>

<ul>
  {#each colours as [token, meaning] (token)}
    <li><i style:background="var(--{token})"></i>{meaning}</li>
  {/each}
</ul>

<style>
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 18px;
  margin: 0;
  padding: 0;
  list-style: none;
  font-size: 14px;
  color: var(--soft);
}
li {
  display: flex;
  align-items: center;
  gap: 7px;
}
i {
  width: 12px;
  height: 12px;
  border-radius: 2px;
}
@media print {
  i {
    print-color-adjust: exact;
  }
}
</style>
