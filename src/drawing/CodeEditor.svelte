<script lang="ts">
/**
 * Editor for a short program. A transparent text area lies over the highlighted lines, so that
 * native keys and menus keep working.
 */
interface Props {
  /** Accessible name of the text area. */
  label: string;
  /** Global pattern for highlighting: groups 1, 2 and 3 match a comment, a string and a keyword. */
  tokenPattern: RegExp;
  text: string;
  /** Numbers, from 1, of the lines that execute in this frame. */
  activeLines: readonly number[];
  /** Number, from 1, of the line with an error; `null` if there is none. */
  errorLine: number | null;
  /** Earlier version of the text; insertions since then are marked. */
  previousText?: string | undefined;
  /** Whether long lines wrap; by default the editor scrolls sideways. */
  wrapsLines?: boolean;
  editable: boolean;
  oninput: (text: string, isPasted: boolean) => void;
}
const {
  label,
  tokenPattern,
  text,
  activeLines,
  errorLine,
  previousText,
  wrapsLines = false,
  editable,
  oninput,
}: Props = $props();

interface Token {
  readonly text: string;
  readonly kind: string;
}
function tokenize(line: string): readonly Token[] {
  const tokens: Token[] = [];
  let from = 0;
  for (const match of line.matchAll(tokenPattern)) {
    tokens.push({ text: line.slice(from, match.index), kind: '' });
    tokens.push({ text: match[0], kind: match[1] ? 'note' : match[2] ? 'string' : 'word' });
    from = match.index + match[0].length;
  }
  return [...tokens, { text: line.slice(from), kind: '' }];
}
const lines = $derived(text.split('\n'));
/** Each line as unchanged prefix, insertion and unchanged suffix. Deleted lines are not marked. */
const lineDiffs = $derived.by(() => {
  const old = previousText?.split('\n') ?? lines;
  return lines.map((line, i) => {
    if (old.includes(line)) return [line, '', ''] as const;
    const from =
      old.find((each) => line.startsWith(each)) ?? old[i + old.length - lines.length] ?? '';
    let [start, end] = [0, 0];
    while (start < line.length && line[start] === from[start]) start += 1;
    while (
      end < line.length - start &&
      end < from.length - start &&
      line.at(-1 - end) === from.at(-1 - end)
    )
      end += 1;
    return [
      line.slice(0, start),
      line.slice(start, line.length - end),
      line.slice(line.length - end),
    ] as const;
  });
});
let box = $state<HTMLElement>();
/** Size of the box. A change of it, as by a slide's layout, moves lines out of view. */
let boxSize = $state.raw<DOMRectReadOnly>();
let previousSize: DOMRectReadOnly | undefined;
$effect(() => {
  const isResized = boxSize !== previousSize;
  previousSize = boxSize;
  const [line] = errorLine === null ? activeLines : [errorLine];
  const element = line === undefined ? null : box?.querySelectorAll('li')[line - 1];
  if (!box || !(element instanceof HTMLElement)) return;
  const { offsetTop: top, offsetHeight: height } = element;
  const isOutOfView = top < box.scrollTop || top + height > box.scrollTop + box.clientHeight;
  if (isOutOfView || (isResized && box.scrollTop > 0)) {
    const lineHeight = Number.parseFloat(getComputedStyle(element).lineHeight);
    box.scrollTop = top - lineHeight * Math.floor(box.clientHeight / 2 / lineHeight);
  }
});
</script>

{#snippet highlightedLine(line: string)}{#each tokenize(line) as { text, kind }, i (i)}<span
      class={kind}
    >
      {text}
    </span>{/each}{/snippet}

<div class={['editor', { wrapping: wrapsLines }]} bind:this={box} bind:contentRect={boxSize}>
  <div class="sheet">
    <ol aria-hidden={editable}>
      {#each lineDiffs as [start, inserted, end], i (i)}
        <li class={{ acting: activeLines.includes(i + 1), wrong: errorLine === i + 1 }}>
          {@render highlightedLine(start)}{#if inserted}<mark>
              {@render highlightedLine(inserted)}
            </mark>{/if}{@render highlightedLine(end)}
        </li>
      {/each}
    </ol>
    {#if editable}
      <textarea
        class="keeps-font-size"
        aria-label={label}
        value={text}
        rows={lines.length}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"
        {@attach (field) => field.setAttribute('autocorrect', 'off')}
        wrap={wrapsLines ? 'soft' : 'off'}
        oninput={(event) =>
          oninput(
            event.currentTarget.value,
            (event as unknown as InputEvent).inputType === 'insertFromPaste',
          )}></textarea>
    {/if}
  </div>
</div>

<style>
.editor {
  position: relative;
  overflow: auto;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
  color: var(--ink);
}
.editor:focus-within {
  outline: 2px solid var(--accent);
  outline-offset: 1px;
}
.sheet {
  position: relative;
  width: max-content;
  min-width: 100%;
}
ol {
  margin: 0;
  padding: 6px 0;
  list-style: none;
  counter-reset: line;
}
li,
textarea {
  font: var(--code, 14.5px / 22px) var(--mono);
  white-space: pre;
  tab-size: 2;
}
.editor li {
  min-height: 1lh;
  margin: 0;
  padding: 0 14px 0 44px;
  counter-increment: line;
}
li::before {
  content: counter(line);
  position: absolute;
  left: 0;
  width: 30px;
  text-align: right;
  font-size: max(12.5px, var(--min-font, 0px));
  color: var(--soft);
}
textarea {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  margin: 0;
  padding: 6px 14px 6px 44px;
  border: 0;
  outline: 0;
  overflow: hidden;
  resize: none;
  background: none;
  color: transparent;
  caret-color: var(--ink);
}
.wrapping .sheet {
  width: auto;
}
.wrapping :is(li, textarea) {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.acting {
  background: var(--active-wash);
  box-shadow: inset 4px 0 var(--active-line);
}
.wrong {
  box-shadow: inset 4px 0 var(--danger);
  text-decoration-line: underline;
  text-decoration-style: wavy;
  text-decoration-color: var(--danger);
}
mark {
  border-radius: 3px;
  background: var(--active);
  color: var(--on-active);
}
mark span {
  color: inherit !important;
}
.note {
  color: var(--soft);
}
.word {
  color: var(--accent);
  font-weight: 650;
}
.string {
  color: var(--fresh-ink);
}
@media print {
  textarea {
    display: none;
  }
}
</style>
