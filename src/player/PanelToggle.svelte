<script lang="ts">
/** Disclosure button of a figure's panel. Only articles collapse the panel, and show the button. */
interface Props {
  isOpen: boolean;
  /** Whether the panel currently explains a refused action. */
  explainsRefusal: boolean;
}
let { isOpen = $bindable(), explainsRefusal }: Props = $props();
const isAsking = $derived(explainsRefusal && !isOpen);
</script>

<button
  type="button"
  class="panel-toggle"
  class:asking={isAsking}
  aria-expanded={isOpen}
  onclick={() => (isOpen = !isOpen)}
>
  {isAsking ? 'Why not?' : 'Details and controls'}
</button>

<style>
button {
  display: none;
  align-items: center;
  gap: 10px;
  width: 100%;
  min-height: 44px;
  padding: 0 30px;
  border: 0;
  border-top: 1px solid var(--rule);
  outline-offset: -3px;
  background: none;
  color: var(--soft);
  font-size: 15px;
  cursor: pointer;
}
.asking {
  font-weight: 700;
}
.asking,
button:hover {
  color: var(--accent);
}
button::after {
  content: '';
  padding: 3px;
  border: solid;
  border-width: 0 2px 2px 0;
  rotate: 45deg;
}
[aria-expanded='true']::after {
  rotate: 225deg;
}
@media screen {
  :global(html[data-js] .article:not(.piece) :not(.folded) > .figure:not(.expanded)) > button {
    display: flex;
    &[aria-expanded='false'] + :global(.panel) {
      display: none;
    }
  }
}
@container (max-width: 600px) {
  button {
    padding-inline: 18px;
  }
}
</style>
