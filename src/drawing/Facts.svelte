<script lang="ts">
/** Wrapping row of name–value pairs, for a panel. */
const { facts }: { facts: readonly { readonly name: string; readonly value: string | number }[] } =
  $props();
</script>

<dl>
  {#each facts as { name, value } (name)}<div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>{/each}
</dl>

<style>
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 28px;
  margin: 4px 0 8px;
}
div {
  display: flex;
  gap: 8px;
}
dt {
  color: var(--soft);
}
dd {
  margin: 0;
  font-weight: 700;
}
</style>
