<script lang="ts">
import type { StageController } from '#player/stage.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import type { Offer } from '../engine/board/offers.ts';
import { formatServer } from '../engine/format.ts';
import type { RaftState } from '../engine/types.ts';

/** Action buttons beside each machine; on a phone, below it. */
interface Props {
  state: RaftState;
  controller: StageController<typeof boardEngine> | undefined;
  /** Offers by server. */
  offers: readonly (readonly Offer[])[];
}
const { state: now, controller, offers }: Props = $props();
</script>

<div class="offers">
  {#each offers as own, server (server)}
    <div class="own" role="group" style:--server={server} aria-label={formatServer(server)}>
      {#each own as { label, action, isLegal } (label)}
        <button
          type="button"
          class:free={isLegal}
          class:member={action.type === 'change-members'}
          data-shared-id="offer {server} {label}"
          data-motion-phase="2"
          data-name="{formatServer(server)}-{label.replaceAll(' ', '-')}"
          aria-label={boardEngine.describe(now, action)}
          onclick={() => controller?.act(action)}
        >
          <span class="face">
            <span class="whole">{label}</span>
            {#if action.type === 'change-members'}<span class="sign">
                {label.startsWith('drop') ? '−' : '+'}{label.at(-1)}
              </span>{/if}
          </span>
        </button>
      {/each}
    </div>
  {/each}
</div>

<style>
.own {
  position: absolute;
  top: 72px;
  left: calc(var(--left) * 1% + 100% * var(--server) / var(--servers) + 59px);
  display: flex;
  width: calc(100% / var(--servers) - 116px);
  flex-wrap: wrap;
  align-content: start;
  gap: 6px;
}
button {
  display: grid;
  min-width: 72px;
  min-height: 34px;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: 650 14px/1 var(--sans);
  cursor: pointer;
}
.face {
  display: grid;
  place-content: center;
  padding: 0 4px;
  border: 1.5px dashed var(--edge);
  border-radius: 5px;
  white-space: nowrap;
}
.free .face {
  border: 0;
  background: var(--accent-wash);
  color: var(--accent);
  box-shadow: 0 3px 0 var(--accent);
}
.free:hover .face {
  background: var(--accent);
  color: var(--on-accent);
}
.sign {
  display: none;
}
/* Buttons below the machines, two per row, with no gaps between touch targets. */
@container (max-width: 879px) {
  .offers {
    display: grid;
    grid-template-columns: repeat(var(--servers), minmax(0, 1fr));
    min-height: 88px;
  }
  .own {
    position: static;
    width: auto;
    gap: 0;
  }
  button {
    flex: 1 1 auto;
    min-width: 44px;
    height: 44px;
    padding: 1px 2px 5px;
    font-size: 13px;
  }
  .face {
    padding: 0 1px;
  }
  .member .whole {
    display: none;
  }
  .member .sign {
    display: inline;
  }
}
@container (max-width: 559px) {
  .offers {
    min-height: calc(44px * var(--rows, var(--servers) - 1));
  }
  button {
    font-size: 12px;
  }
}
</style>
