<script lang="ts">
import CodeEditor from '#drawing/CodeEditor.svelte';
import { LIMITS } from '../../engine/custom/limits.ts';
import { cleanPastedCode } from '../../engine/custom/pasted-characters.ts';
import { countExcessIndentation, getNextIndentation } from './indentation.ts';

/** Editor for the JavaScript of a protocol. */
interface Props {
  text: string;
  activeLines: readonly number[];
  errorLine: number | null;
  editable: boolean;
  oninput: (text: string) => void;
}
const props: Props = $props();

const JAVASCRIPT_TOKENS =
  /(\/\/.*)|('[^']*'|"[^"]*"|`[^`]*`)|\b(function|return|if|else|const|let|for|of|while|null|true|false)\b/g;

/** Replaces an event's effect by an insertion. Only this command keeps the browser's Undo working. */
function insertInstead(event: Event, text: string): void {
  if (document.execCommand('insertText', false, text)) event.preventDefault();
}

function cleanPaste(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  const cleaned = cleanPastedCode(pasted);
  // The browser converts line ends by itself, and inserts a long text much faster.
  const isClean = cleaned === pasted.replaceAll('\r\n', '\n');
  if (!isClean && cleaned.length <= LIMITS.sourceLength) insertInstead(event, cleaned);
}

/** Starts a new line with the indentation of the current one. */
function keepIndentation(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || event.isComposing || event.ctrlKey || event.metaKey) return;
  const { value, selectionStart } = event.target as HTMLTextAreaElement;
  insertInstead(event, `\n${getNextIndentation(value.slice(0, selectionStart))}`);
}

/** Selects the excess blanks before a closing brace, which then replaces them. */
function alignBrace(event: InputEvent): void {
  if (event.inputType !== 'insertText' || event.data !== '}') return;
  const field = event.target as HTMLTextAreaElement;
  field.selectionStart -= countExcessIndentation(field.value.slice(0, field.selectionStart));
}
</script>

<!-- svelte-ignore a11y_no_static_element_interactions: the events come from the text area -->
<div class="code" onpaste={cleanPaste} onkeydown={keepIndentation} onbeforeinput={alignBrace}>
  <CodeEditor
    label="Code of each process, in JavaScript"
    tokenPattern={JAVASCRIPT_TOKENS}
    wrapsLines
    {...props}
  />
</div>

<style>
.code {
  --code: 13.5px / 21px;
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  min-height: 0;
}
/* A press below the last line reaches the text area too. */
.code :global(.editor .sheet) {
  min-height: 100%;
}
.code :global(.editor .acting) {
  background: light-dark(var(--active), var(--active-wash));
}
@container (max-width: 699px) {
  .code {
    --code: 13px / 17px;
  }
  .code :global(.editor :is(li, textarea)) {
    padding-inline: 30px 4px;
  }
  .code :global(.editor li::before) {
    width: 24px;
  }
}
/* On a slide a long program is cut to the part around its active line. */
@container (min-width: 700px) {
  :global([data-min-font]) .code {
    --line: max(17px, 1.15 * var(--min-font));
    --max-height: 340px;
    --code: max(14px, var(--min-font)) / var(--line);
    display: block;

    @supports (width: round(1px, 1px)) {
      --line: max(17px, round(up, 1.15 * var(--min-font), 1px));
      --max-height: round(down, 340px, var(--line));
    }
  }
  :global([data-min-font]) .code :global(.editor) {
    box-sizing: content-box;
    max-height: var(--max-height);
    overflow: hidden auto;
  }
  :global([data-min-font]) .code :global(.editor ol) {
    padding: 0;
  }
  :global([data-min-font]) .code :global(.editor li) {
    padding-inline: 80px 4px;
    text-indent: -46px;
    letter-spacing: -0.07em;
    overflow-wrap: normal;
  }
  :global([data-min-font]) .code :global(.editor li::before) {
    width: 26px;
    text-indent: 0;
  }
}
</style>
