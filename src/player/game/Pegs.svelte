<script lang="ts">
/** Row of `par` dots, of which `moves` are filled. Moves beyond par add dots. */
const { par, moves = par }: { par: number; moves?: number } = $props();
const holes = $derived(Array.from({ length: Math.max(par, moves) }, (_, i) => i));
</script>

<span class="pegs" aria-hidden="true">
  {#each holes as hole (hole)}<i class={{ filled: hole < moves, over: hole >= par }}></i>{/each}
</span>

<style>
.pegs {
  display: flex;
  flex-wrap: wrap;
  gap: 5px;
}
i {
  width: 9px;
  height: 9px;
  border: 1.5px solid var(--edge);
  border-radius: 50%;
}
.filled {
  border-color: var(--ink);
  background: var(--ink);
}
@media (max-width: 600px) {
  .pegs {
    gap: 3px;
  }
  i {
    width: 8px;
    height: 8px;
  }
}
.over {
  border-color: var(--danger);
  background: var(--danger);
}
</style>
