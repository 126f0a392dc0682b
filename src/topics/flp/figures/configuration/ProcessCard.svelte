<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { hold } from '#player/motion/hold.svelte.ts';
import type { ProcessView } from './configuration-view.ts';

/** A process with its state and its decision. */
const { process, isLarge }: { process: ProcessView; isLarge: boolean } = $props();
const getHeldProcess = hold(() => process);
const { p, name, party, role, state, output, outcome, hasCrashed, isActive } =
  $derived(getHeldProcess());
</script>

<div class={['card', { large: isLarge }]} data-active={isActive || undefined}>
  <svg viewBox="-17 -32 34 66" role="img" aria-label={name}>
    <Machine width={34} isSilent={hasCrashed}>
      <text y="7" text-anchor="middle">{name}</text>
    </Machine>
  </svg>
  <div class="lines" data-name="process-{p}">
    {#if party}<b class="party">{party}</b>{:else if !hasCrashed}<span>{role}</span>{/if}
    {#if hasCrashed}<b class="crashed">crashed</b>{/if}
    {#if !(party && hasCrashed)}<b>{state}</b>{/if}
    {#if output === null}
      <span>undecided</span>
    {:else}
      <b class={['decision', { one: output === 1 }]}>
        decided {output}{#if outcome}<span class="outcome">{` (${outcome})`}</span>{/if}
      </b>
    {/if}
  </div>
  <i data-shared-id="process {p}"></i>
</div>

<style>
.card {
  position: relative;
  display: flex;
  align-items: center;
  gap: 10px;
  min-width: 0;
  padding: 3px 8px;
  border: 1.5px solid transparent;
  border-radius: 4px;
  background: var(--card);
  font-size: 14px;
  line-height: 1.22;
  white-space: nowrap;
}
/* Messages arrive and leave at the lower edge, where they do not cover the state. */
i {
  position: absolute;
  top: 100%;
  left: 50%;
}
.card[data-active] {
  border-color: var(--active-line);
  background: var(--active-wash);
}
svg {
  flex: none;
  width: 26px;
  overflow: visible;
}
text {
  font-size: 20px;
  font-weight: 700;
}
.lines {
  display: grid;
  justify-items: start;
}
.lines > span {
  color: var(--soft);
}
.party {
  text-transform: capitalize;
}
.large .party {
  font: 800 1.3em / 1 var(--display);
}
.crashed {
  color: var(--danger-ink);
}
.decision {
  margin-left: -3px;
  padding: 0 3px;
  border-radius: 3px;
  background: var(--a-wash);
  color: var(--a-ink);
}
.one {
  background: var(--b-wash);
  color: var(--b-ink);
}
.large {
  justify-content: center;
  gap: 14px;
  height: 132px;
  font-size: 17px;
  line-height: 1.45;
}
.large svg {
  width: 56px;
}
.large .lines {
  min-width: 6.5em;
}
.large .outcome {
  display: block;
}
.large .decision {
  line-height: 1.2;
}
@container (max-width: 659px) {
  .card {
    gap: 4px;
    padding: 3px 2px;
    font-size: 12px;
  }
  svg {
    width: 22px;
  }
  .card .outcome {
    display: none;
  }
  .large {
    flex-direction: column;
    font-size: 14px;
    line-height: 1.2;
  }
  .large svg {
    width: 34px;
  }
  .large .lines {
    justify-items: center;
  }
}
@container (max-width: 319px) {
  .card {
    gap: 2px;
    letter-spacing: -0.04em;
  }
}
:global([data-min-font]) .card:not(.large) {
  gap: 6px;
  padding-block: 0;
  line-height: 1.05;
  > svg {
    width: 22px;
  }
}
</style>
