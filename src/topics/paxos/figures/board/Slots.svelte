<script lang="ts">
import { sum } from 'd3-array';
import { LABEL_WIDTHS } from '../labels.ts';
import type { Replies } from './board-view.ts';
import { formatReplyCount } from './describe-board.ts';
import { getLabelSource } from './label-context.ts';
import Piece from './Piece.svelte';

/** A place for each reply, and at least for a quorum. */
interface Props {
  title: string;
  replies: Replies;
  /** Number of replies whose cards have arrived. */
  count: number;
  /** Name by which a passage marks the replies. */
  part: string;
  /** Shared ID of the title. */
  id: string;
  /** Shared ID at which the card of this step's reply ends. */
  arrival: string | undefined;
  /** Whether a phone leaves them out, because the other phase is in progress. */
  isSecondary: boolean;
}
const { title, replies, count, part, id, arrival, isSecondary }: Props = $props();
const getLabels = getLabelSource();
const { full, short, fitMember } = $derived(getLabels());
const { slots, needed } = $derived(replies);
const length = $derived(Math.max(needed, slots.length));
/** Number of slots from which one has no room for a word. */
const MIN_CRAMPED = 5;
const isCramped = $derived(length >= MIN_CRAMPED);
/** Width of the narrowest row of slots, in CSS pixels. */
const ROW_PX = 150;
/** Width of a slot with a report, which also has a ballot, as a multiple of any other's. */
const REPORT_WIDTH = 1.6;
const widths = $derived(
  Array.from({ length }, (_, i) =>
    !isCramped && slots[i]?.pieceBallot != null ? REPORT_WIDTH : 1,
  ),
);
const nameWidth = $derived(Math.max(LABEL_WIDTHS.slot, ROW_PX / sum(widths) - 7));
</script>

<div
  class={['replies', { secondary: isSecondary, cramped: isCramped }]}
  style:--slots={length}
  style:grid-template-columns={widths.map((width) => `minmax(0px, ${width}fr)`).join(' ')}
  data-part-of={part}
  aria-hidden="true"
>
  <p data-shared-id={id}><b>{title}</b> {formatReplyCount(count, needed)}</p>
  <span class="extent" data-part={part}></span>
  {#each { length }, index}
    <span class="hole" style:grid-column={index + 1}>
      {#if arrival && slots[index]?.tone === 'new'}<i data-shared-id={arrival}></i>{/if}
    </span>
  {/each}
  {#each slots as { id, member, piece, pieceBallot, tone, origin, isSpare }, index (id)}
    <span
      class={['slot', { narrow: length > 2 && widths[index]! < Math.max(...widths) }]}
      style:grid-column={index + 1}
      data-tone={tone}
      data-spare={isSpare || undefined}
      title={isSpare ? 'The proposal does not rely on this promise' : undefined}
      data-shared-id={id}
      data-from={origin}
      data-enter="last"
    >
      <b title={full.member(member)}>{fitMember(member, nameWidth)}</b>
      <span>
        {#if piece === null}{isCramped ? '–' : 'none'}{:else}<Piece value={piece} isSmall />{/if}
        {#if pieceBallot !== null}@{short.ballot(pieceBallot)}{/if}
      </span>
    </span>
  {/each}
</div>

<style>
.replies {
  display: grid;
  flex: 1 1 auto;
  grid-template-rows: auto 1fr;
  gap: 1px 3px;
  min-width: 0;
  max-height: 68px;
  padding-top: 16px;
  position: relative;
}
p {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  justify-content: space-between;
  margin: 0;
  color: var(--soft);
  font-size: 12px;
  line-height: 16px;
  white-space: nowrap;

  b {
    color: var(--ink);
  }
}
/* A ring around this box stays clear of the text above the replies. */
.extent {
  position: absolute;
  inset: 4px 0 0;
}
.hole,
.slot {
  grid-row: 2;
  display: flex;
  flex-wrap: wrap;
  place-content: center;
  align-items: center;
  min-height: 26px;
  border: 1px dashed var(--rule);
  border-radius: 5px;
}
.slot {
  gap: 0 4px;
  height: 100%;
  border: 1.5px solid var(--ink);
  background: var(--card);
  color: var(--ink);
  font-size: 12px;
  line-height: 1;

  span {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    align-items: center;
  }
  :global(.piece) {
    margin-block: 0 -2px;
  }
}
.narrow {
  flex-flow: column nowrap;
}
.cramped {
  column-gap: 1px;
}
[data-spare] {
  border-color: transparent;
  background: var(--tint);
  color: var(--soft);
}
[data-tone='new'],
[data-tone='source'] {
  background: var(--active-wash);
}
[data-tone='source'] {
  border-color: var(--active-line);
  outline: 1.5px solid var(--active-line);
}
[data-tone='wrong'] {
  border-color: var(--danger);
  color: var(--danger-ink);
}
@container (width < 560px) {
  .replies {
    flex-basis: 0;
    min-width: max(130px, var(--slots) * 22px);
  }
  .secondary {
    display: none;
  }
}
</style>
