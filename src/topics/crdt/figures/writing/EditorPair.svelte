<script lang="ts">
import type { StageController } from '#player/stage.ts';
import { getText } from '../../engine/algorithm.ts';
import { type EditAction, planRevert } from '../../engine/session/editing.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import {
  anchorToOffset,
  coalesceEdits,
  createEditAction,
  offsetToAnchor,
  type TextInput,
  withInput,
} from '../../engine/session/input.ts';
import {
  findElement,
  getReplica,
  getVisibleElements,
  refToId,
  type VisibleElements,
} from '../../engine/session/references.ts';
import type { Anchor, SessionState } from '../../engine/session/types.ts';
import { createAuthor } from '../tree/authors.ts';
import Field from './Field.svelte';
import { type Line, listLines, reuseUnchangedLines, withCaret } from './lines.ts';
import type { Sharing } from './sharing.svelte.ts';

/** Editors of two authors side by side, with an online switch. */
interface Props {
  state: SessionState;
  /** Index of the algorithm whose text is displayed. */
  algorithm: number;
  controller: StageController<typeof sessionEngine>;
  /** Connection to the other author's tab or device, if there is one. */
  sharing?: Sharing;
}
const { state: current, algorithm, controller, sharing }: Props = $props();
/** Author who edits in this tab; `null` if both do. */
const localAuthor = $derived(sharing?.isAtSharedFrame ? sharing.author : null);
const authors = $derived(current.config.authors.map((name, place) => createAuthor(place, name)));
const connected = $derived(current.online.every(Boolean));

/** Pause after which an input starts a new undo step. */
const COALESCE_MS = 800;
let lastInputMs = 0;

type Selection = readonly [start: Anchor, end: Anchor];
/** Selection of each author; if unset, the caret follows the author's last insertion. */
let selections = $state.raw<readonly (Selection | null)[]>([]);
/** Selections when the authors were last connected. */
let lastSyncedSelections = $state.raw<readonly (Selection | null)[]>([]);

const carets = $derived(authors.map((_, i) => selections[i] ?? getDefaultSelection(i, i)));

/** Returns a caret after an author's last insertion that replica `copy` contains. */
function getDefaultSelection(author: number, copy: number): Selection {
  const { doc } = getReplica(current, algorithm, copy);
  const typed = current.undoStack
    .filter((edit) => edit.author === author)
    .map((edit) => edit.inserted.at(-1));
  const of = typed.findLast((ref) => ref && findElement(doc, refToId(current, ref))) ?? null;
  const caret: Anchor = { of, side: of ? 'after' : 'before' };
  return [caret, caret];
}

const getSelectionOffsets = (author: number) =>
  carets[author]!.map((caret) => anchorToOffset(current, algorithm, author, caret)) as [
    number,
    number,
  ];

let previousLines: readonly (readonly Line[])[] = [];
const fields = $derived(
  authors.map((author, i) => {
    const lines = listLines(current, algorithm, i);
    const other = authors[1 - i]!;
    const [, caret] = connected
      ? carets[1 - i]!
      : (lastSyncedSelections[1 - i] ?? getDefaultSelection(1 - i, i));
    return {
      author,
      text: getText(getReplica(current, algorithm, i).doc),
      lines: reuseUnchangedLines(
        withCaret(lines, anchorToOffset(current, algorithm, i, caret), other),
        previousLines[i] ?? [],
      ),
    };
  }),
);
$effect(() => {
  previousLines = fields.map(({ lines }) => lines);
});

/** Content of each field during IME composition, which excludes newer remote edits. */
const frozenElements: (VisibleElements | null)[] = [];
const getDisplayed = (author: number) =>
  frozenElements[author] ?? getVisibleElements(current, algorithm, author);

function select(author: number, start: number, end: number) {
  const displayed = getDisplayed(author);
  const selection = [start, end].map((place) =>
    offsetToAnchor(current, algorithm, author, place, displayed),
  );
  selections = Object.assign([...selections], { [author]: selection });
  if (connected) lastSyncedSelections = selections;
}

function write(author: number, input: TextInput) {
  const displayed = getDisplayed(author);
  const next = createEditAction(current, algorithm, author, input, displayed);
  const coalesce = performance.now() - lastInputMs < COALESCE_MS;
  lastInputMs = performance.now();
  if (localAuthor === null) writeLocally(next, coalesce);
  else sharing!.write(next, coalesce);
  if (controller.refusedAction) return;
  if (frozenElements[author]) frozenElements[author] = withInput(current, author, displayed, input);
  const caret = input.from + input.text.length;
  select(author, caret, caret);
}

function writeLocally(next: EditAction, coalesce: boolean) {
  const last = controller.lastAction;
  const coalesced = coalesce && last?.type === 'edit' ? coalesceEdits(current, last, next) : null;
  if (coalesced) controller.replaceLastAction!(coalesced);
  else controller.act(next);
  if (connected) controller.playToEnd('end');
}

function revert(author: number, direction: 'undo' | 'redo') {
  const plan = planRevert(current, author, direction);
  if (!plan) return;
  lastInputMs = 0;
  if (localAuthor === null) {
    controller.act({ type: direction, author });
    if (connected) controller.playToEnd('end');
  } else sharing!.write({ type: direction, author });
  // The caret goes to where something has changed.
  const { toDelete, toRestore } = plan;
  const changed = toRestore.length > 0 ? toRestore : toDelete;
  const ends = [changed[0]!, changed.at(-1)!].map((of) =>
    anchorToOffset(current, algorithm, author, { of, side: 'after' }),
  );
  select(author, Math.max(...ends), Math.max(...ends));
}

function toggleOnline() {
  if (connected) lastSyncedSelections = carets;
  if (localAuthor !== null) {
    sharing!.setOnline(!sharing!.online);
    return;
  }
  if (connected) {
    controller.act({ type: 'online', author: 0, online: false });
    return;
  }
  for (const [author, online] of current.online.entries()) {
    if (!online) controller.act({ type: 'online', author, online: true });
  }
  controller.playToEnd('end');
}
</script>

<div class="desk">
  <div class="head">
    {#each authors as { name, index } (index)}
      <div class="name by-{index}">
        <i></i>{name}
        {#if index === (localAuthor ?? 0)}
          {@const online = localAuthor === null ? connected : sharing!.online}
          <button
            type="button"
            class="switch"
            role="switch"
            aria-checked={online}
            data-name="online"
            onclick={toggleOnline}
          >
            <i></i>{online ? 'online' : 'offline'}
          </button>
        {:else if localAuthor !== null}
          <span class="there">{current.online[index] ? 'elsewhere' : 'offline'}</span>
        {/if}
      </div>
    {/each}
  </div>
  {#each fields as { author, text, lines }, i (i)}
    <div class="sheet-{i} paper">
      <div class="scroll">
        <Field
          {author}
          {text}
          {lines}
          selection={getSelectionOffsets(i)}
          {connected}
          readonly={localAuthor !== null && localAuthor !== i}
          oninput={(input) => write(i, input)}
          oncomposing={(isComposing) => (frozenElements[i] = isComposing ? getDisplayed(i) : null)}
          onselect={(start, end) => select(i, start, end)}
          onrevert={(direction) => revert(i, direction)}
        />
      </div>
      <div class="foot">
        {#each ['undo', 'redo'] as const as direction (direction)}
          <button
            type="button"
            data-name="{direction}-{i}"
            aria-label="{direction === 'undo' ? 'Undo' : 'Redo'} what {author.name} did"
            disabled={(localAuthor !== null && localAuthor !== i) ||
              planRevert(current, i, direction) === null}
            onclick={() => revert(i, direction)}
          >
            {direction === 'undo' ? 'Undo' : 'Redo'}
          </button>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
.desk {
  display: grid;
  grid-template: 36px minmax(0, 1fr) / repeat(2, minmax(0, 1fr));
  gap: 4px 16px;
  height: 100%;
}
.head {
  grid-column: 1 / -1;
  display: grid;
  grid-template-columns: subgrid;
  align-items: center;
}
.name {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: 700;
}
.name > i {
  flex: none;
  width: 13px;
  height: 13px;
  border-radius: var(--corner);
  background: var(--own);
}
.by-0 {
  --own: var(--a);
  --corner: 7px;
}
.by-1 {
  --own: var(--b);
  --corner: 0px;
}
button {
  min-height: 36px;
  border: 0;
  border-radius: 6px;
  background: none;
  color: var(--ink);
  font: 650 15px var(--sans);
  cursor: pointer;
}
button:disabled {
  color: var(--soft);
  font-weight: 400;
  cursor: default;
}
.there {
  margin-left: auto;
  padding-right: 4px;
  font-weight: 400;
  font-size: 15px;
  color: var(--soft);
}
.switch {
  display: flex;
  align-items: center;
  gap: 5px;
  margin-left: auto;
  padding: 0;
}
.switch i {
  position: relative;
  width: 38px;
  height: 20px;
  border-radius: 10px;
  border: 2px solid var(--edge);
  background: var(--card);
}
.switch i::before {
  content: '';
  position: absolute;
  top: 4px;
  left: 3px;
  width: 12px;
  height: 12px;
  border-radius: 6px;
  background: var(--edge);
}
.switch[aria-checked='true'] i {
  border-color: var(--fresh);
  background: var(--fresh);
}
.switch[aria-checked='true'] i::before {
  left: 20px;
  background: var(--on-fresh);
}
.paper {
  display: flex;
  flex-direction: column;
  min-height: 0;
  min-width: 0;
  background: var(--paper);
}
.scroll {
  flex: 1;
  min-height: 0;
  overflow: hidden auto;
}
.foot {
  display: flex;
  gap: 4px;
  border-top: 1px solid var(--rule);
  padding: 0 6px;
}
.foot button {
  padding: 0 10px;
}
</style>
