<script lang="ts">
import { hold } from '#player/motion/hold.svelte.ts';
import { toKey } from '../../engine/algorithm.ts';
import { getAuthorStyle } from '../tree/authors.ts';
import { listLines, MAX_COLOURED_LENGTH } from '../writing/lines.ts';
import type { Panel } from './panels.ts';

/** The text of a tree, coloured by author. A list or page has a column of its own if there is room. */
interface Props {
  panel: Panel;
  id: string;
  place: 'line' | 'list' | 'page';
}
const { panel, id, place }: Props = $props();
const getHeldPanel = hold(() => panel);
const { source, intruder } = $derived(getHeldPanel());
const { doc, authors } = $derived(source);
const visible = $derived(doc.filter(({ deleted }) => !deleted));
const lines = $derived(listLines(visible.slice(0, MAX_COLOURED_LENGTH), authors));
/** Lengths up to which a text is set in large type, and from which it may have to scroll. */
const [SHORT_LENGTH, LONG_LENGTH] = [16, 150];
const BREAK = '¶ ';
const intruderKey = $derived(intruder && toKey(intruder.id));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex: a keyboard has to be able to scroll it -->
<div
  class={[
    'result',
    {
      list: place === 'list',
      page: place === 'page',
      short: visible.length <= SHORT_LENGTH && place === 'line',
    },
  ]}
  role="group"
  aria-label="Result of {panel.title}"
  tabindex={visible.length > LONG_LENGTH || place === 'page' ? 0 : undefined}
  data-shared-id={id}
>
  {#each lines as { key, spans }, i (i)}
    <span class={['line', { intruder: key === intruderKey }]}>
      {#each spans as { author, text }, j (j)}<span style={getAuthorStyle(author.index)}>
          {text}
        </span>{/each}{#if i < lines.length - 1}<i>{BREAK}</i>{/if}
    </span>
  {/each}
  {#if visible.length > MAX_COLOURED_LENGTH}<em>… The editors have the whole text.</em>{/if}
</div>

<style>
.result {
  grid-area: 3 / 1 / 4 / 3;
  min-height: 28px;
  max-height: 188px;
  padding: 3px 0 4px;
  overflow-y: auto;
  border-top: 1px solid var(--rule);
  font-size: 14px;
  line-height: max(18px, 1.15 * var(--min-font, 0px));
  overflow-wrap: anywhere;
  scrollbar-width: thin;
}
.short {
  font: 700 17px / 22px var(--mono);
}
.line > span {
  padding: 0 1px;
  border-radius: min(5px, var(--corner));
  background: var(--own-wash);
  color: var(--own-ink);
  white-space: pre-wrap;
}
i {
  margin-left: 2px;
  color: var(--soft);
  font-style: normal;
  white-space: pre-wrap;
}
@container (width >= 400px) {
  .page {
    grid-area: 2 / 2;
    align-self: start;
    width: max-content;
    min-width: 30cqw;
    max-width: 56cqw;
    max-height: 300px;
    margin: 17px 0 6px 6px;
    padding: 3px 6px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--paper);
  }
  .page .line {
    display: block;
    min-height: 1lh;
  }
  .page .line:last-of-type {
    min-height: 0;
  }
  .page i {
    display: none;
  }
}
@container (width >= 280px) {
  .list {
    --line: var(--row-height);
    grid-area: 2 / 2;
    align-self: start;
    width: 5.9em;
    height: calc((var(--row-count) - 1) * var(--line) + 2px);
    max-height: none;
    margin: calc(var(--line) - 1px) 0 0 6px;
    padding: 0;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--paper);
    font-size: max(15px, var(--min-font, 0px));
    line-height: var(--line);
  }
  .list::before {
    content: 'Text';
    position: absolute;
    margin: calc(-1 * var(--line)) 0 0 8px;
    color: var(--soft);
    font-size: max(13px, var(--min-font, 0px));
  }
  .list .line {
    position: relative;
    display: block;
    padding-left: 8px;
  }
  .list .line > span {
    padding: 1px 4px;
  }
  /* The frame has the intruding line, and the one that it has separated from its heading. */
  .list .intruder::before {
    content: '';
    position: absolute;
    inset: 1px 2px auto;
    height: calc(2 * var(--line) - 2px);
    border: 2px solid var(--danger);
    border-radius: 5px;
  }
  .list i {
    display: none;
  }
}
</style>
