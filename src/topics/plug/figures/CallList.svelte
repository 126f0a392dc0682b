<script lang="ts">
import { formatCall } from '../engine/calls.ts';
import type { Persistence } from '../engine/crash-states.ts';
import type { Execution } from '../engine/execution.ts';

/** Calls of a program, each with one mark for each of its disk operations. */
interface Props {
  execution: Execution;
  /** Number of calls that have returned. */
  callCount: number;
  /** Persistence of the operations so far; `null` hides the marks. */
  persistence: readonly Persistence[] | null;
  /** Index of the highlighted call. */
  current?: number | undefined;
  otherProcessFrom?: number | undefined;
}
const { execution, callCount, persistence, current, otherProcessFrom }: Props = $props();
const listExtents = (call: number) =>
  persistence?.filter((_, op) => execution.ops[op]!.call === call) ?? [];
</script>

<div class="calls">
  {#each execution.program.calls as call, i (i)}
    {#if i === 0 || i === otherProcessFrom}<span class:other={i > 0} class="owner">
        {i === 0 ? 'Your program' : 'A stranger'}
      </span>{/if}
    <span
      class="call"
      class:ahead={i >= callCount}
      class:current={i === current}
      class:ack={call[0] === 'ack'}
    >
      {formatCall(call)}
      <span class="marks">
        {#each listExtents(i) as extent, j (j)}<i class={extent}></i>{/each}
      </span>
    </span>
  {/each}
</div>

<style>
.calls {
  display: flex;
  flex-direction: column;
  max-height: 100%;
  padding: 4px 8px;
  border: 1.2px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
  line-height: 1.2;
}
.owner,
.call {
  display: flex;
  flex: 0 1 44px;
  align-items: center;
  justify-content: space-between;
  gap: 6px;
  padding: 0 8px;
  font-size: 15px;
  white-space: nowrap;
}
.owner {
  color: var(--soft);
  font-weight: 650;
}
.call {
  border-top: 1px solid var(--rule);
  font-family: var(--mono);
  font-weight: 700;
}
.ack {
  color: var(--fresh-ink);
}
.ahead {
  color: var(--soft);
  font-weight: 400;
}
.current {
  background: var(--active-wash);
}
.marks {
  display: flex;
  gap: 3px;
}
i {
  width: 11px;
  height: 11px;
  border: 1.5px solid var(--edge);
  border-radius: 2px;
}
.whole,
.length {
  border-color: var(--accent);
}
.whole {
  background: var(--accent);
}
.length {
  border-bottom-width: 5px;
}
@container (width < 700px) {
  .calls {
    flex-flow: row wrap;
    gap: 0 2px;
    padding: 3px;
  }
  .owner,
  .call {
    flex: none;
    height: 28px;
    padding: 0 5px;
    border: 0;
    font-size: 13px;
  }
  .owner:not(.other) {
    display: none;
  }
  .marks {
    position: absolute;
    inset: auto auto 0 5px;
  }
  .call {
    position: relative;
  }
  i,
  .length {
    width: 14px;
    height: 5px;
    border-width: 1px;
  }
  .length {
    border-left-width: 7px;
  }
}
</style>
