<script lang="ts">
import { type BoardControls, IDS, type Mat } from './board-view.ts';
import { getLabelSource } from './label-context.ts';
import Piece from './Piece.svelte';

/** The value that a proposer has proposed, and a button for each that it could propose now. */
interface Props {
  mat: Mat;
  controls: BoardControls | undefined;
  /** Whether the last promise's card has arrived. Until then the buttons work, but are not seen. */
  hasQuorum: boolean;
}
const { mat, controls, hasQuorum }: Props = $props();
const getLabels = getLabelSource();
const { full } = $derived(getLabels());
const { ballot, proposals, promises } = $derived(mat);
const options = $derived(controls?.propose ? mat.options : []);
const source = $derived(promises?.slots.find(({ tone }) => tone === 'source'));
</script>

<div class={['proposal', { open: options.length > 0 }]} data-part="proposal {ballot}">
  <b aria-hidden="true" data-shared-id="proposal {ballot}">
    {hasQuorum && options.length > 0 ? 'Propose' : 'Proposal'}
  </b>
  <span class="values">
    {#each proposals as value (value)}
      <Piece
        {value}
        data-shared-id="proposed {ballot} {value}"
        data-from={source?.id ?? IDS.proposer(ballot)}
        data-enter="first"
      />
    {/each}
    {#each options as { value, isAllowed } (value)}
      {const name = $derived(`propose-${ballot}-${value}`)}
      <button
        type="button"
        class={{ early: !hasQuorum, allowed: isAllowed, hinted: controls!.hinted === name }}
        data-name={name}
        aria-label="Propose {full.value(value)} in ballot {full.ballot(ballot)}"
        onclick={() => controls!.propose!(ballot, value)}
      >
        <Piece {value} isHollow={!isAllowed} />
      </button>
    {/each}
    {#if proposals.length + options.length === 0}<span class="hole"></span>{/if}
  </span>
</div>

<style>
.early {
  opacity: 0;
}
.proposal {
  --piece: 28px;
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 0 4px;
  font-size: 12px;
}
b {
  display: block;
  white-space: nowrap;
}
.open b {
  color: var(--offer);
}
.values {
  display: flex;
  flex: 1;
  align-items: center;
  justify-content: end;
  gap: 3px;
  min-width: 0;
  height: 34px;
}
.hole,
button {
  flex: 0 1 44px;
  min-width: 0;
  height: 100%;
  border: 1px dashed var(--rule);
  border-radius: 5px;
  background: none;
}
button {
  --piece: 24px;
  display: grid;
  place-content: center;
  padding: 0;
  cursor: pointer;
}
.allowed {
  border: 2px solid var(--offer);
  background: var(--card);
  box-shadow: 0 2px 0 var(--offer);
}
button:hover {
  background: var(--accent-wash);
}
@media (pointer: coarse) {
  .open .values {
    height: 44px;
  }
}
@container (width < 560px) {
  .proposal {
    flex-direction: column;
    min-width: 0;
    line-height: 16px;
  }
  .values {
    justify-content: center;
    max-width: 100%;
    max-height: 46px;
  }
  .hole,
  button {
    width: 44px;
  }
}
</style>
