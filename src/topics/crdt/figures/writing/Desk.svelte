<script lang="ts">
import type { StageController } from '../../../../player/stage.ts';
import { textOf } from '../../engine/algorithm.ts';
import { type Edit, reverted } from '../../engine/session/editing.ts';
import {
  caretAt,
  editOf,
  type Input,
  joined,
  placeOf,
  withInput,
} from '../../engine/session/input.ts';
import { copyOf, elementBy, idOf, type Letters, lettersOf } from '../../engine/session/places.ts';
import type { Anchor, SessionState } from '../../engine/session/types.ts';
import { authorAt } from '../tree/authors.ts';
import Field from './Field.svelte';
import { kept, type Line, linesOf, withCaret } from './lines.ts';
import type { Sharing } from './sharing.svelte.ts';

/** Two people’s copies of a text, side by side, and whether they hear of each other. */
interface Props {
  state: SessionState;
  /** Whose order of the letters is shown, by its place among the algorithms. */
  algorithm: number;
  play: StageController;
  /** With whom it is written, where one of the two is in another place. */
  sharing?: Sharing;
}
const { state: here, algorithm, play, sharing }: Props = $props();
/** The one who writes here; `null` where both do. */
const own = $derived(sharing?.here ? sharing.author : null);
const authors = $derived(here.config.authors.map((name, place) => authorAt(place, name)));
const connected = $derived(here.online.every(Boolean));

/** After a pause of so many milliseconds, what is typed is taken back by itself. */
const PAUSE = 800;
let typedAt = 0;

type Selection = readonly [start: Anchor, end: Anchor];
/** Where each has put the caret; until then it is behind the letter that was typed last. */
let selections = $state.raw<readonly (Selection | null)[]>([]);
/** As the other one saw them last. */
let seen = $state.raw<readonly (Selection | null)[]>([]);

const carets = $derived(authors.map((_, i) => selections[i] ?? behindLast(i, i)));

/** The last letter that an author has typed, of those that are in a copy. */
function behindLast(author: number, copy: number): Selection {
  const { doc } = copyOf(here, algorithm, copy);
  const typed = here.edits
    .filter((edit) => edit.author === author)
    .map((edit) => edit.inserted.at(-1));
  const of = typed.findLast((ref) => ref && elementBy(doc, idOf(here, ref))) ?? null;
  const caret: Anchor = { of, side: of ? 'after' : 'before' };
  return [caret, caret];
}

const placesOf = (author: number) =>
  carets[author]!.map((caret) => placeOf(here, algorithm, author, caret)) as [number, number];

let drawn: readonly (readonly Line[])[] = [];
const fields = $derived(
  authors.map((author, i) => {
    const lines = linesOf(here, algorithm, i);
    const other = authors[1 - i]!;
    const [, caret] = connected ? carets[1 - i]! : (seen[1 - i] ?? behindLast(1 - i, i));
    return {
      author,
      text: textOf(copyOf(here, algorithm, i).doc),
      lines: kept(withCaret(lines, placeOf(here, algorithm, i, caret), other), drawn[i] ?? []),
    };
  }),
);
$effect(() => {
  drawn = fields.map(({ lines }) => lines);
});

/** What the field of somebody who composes a word still shows, while others may have written more. */
const held: (Letters | null)[] = [];
const shownTo = (author: number) => held[author] ?? lettersOf(here, algorithm, author);

function select(author: number, start: number, end: number) {
  const shown = shownTo(author);
  const selection = [start, end].map((place) => caretAt(here, algorithm, author, place, shown));
  selections = Object.assign([...selections], { [author]: selection });
  if (connected) seen = selections;
}

function write(author: number, input: Input) {
  const shown = shownTo(author);
  const next = editOf(here, algorithm, author, input, shown);
  const quick = performance.now() - typedAt < PAUSE;
  typedAt = performance.now();
  if (own === null) writeAlone(next, quick);
  else sharing!.write(next, quick);
  if (play.refusedAction) return;
  if (held[author]) held[author] = withInput(here, author, shown, input);
  const caret = input.from + input.text.length;
  select(author, caret, caret);
}

function writeAlone(next: Edit, quick: boolean) {
  const last = play.lastAction as Edit | null;
  const longer = quick && last?.type === 'edit' ? joined(here, last, next) : null;
  if (longer) play.replaceLastAction!(longer);
  else play.act(next);
  if (connected) play.playToEnd('end');
}

function revert(author: number, how: 'undo' | 'redo') {
  const found = reverted(here, author, how);
  if (!found) return;
  typedAt = 0;
  if (own === null) {
    play.act({ type: how, author });
    if (connected) play.playToEnd('end');
  } else sharing!.write({ type: how, author });
  // The caret goes to where something has changed.
  const { gone, back } = found;
  const changed = back.length > 0 ? back : gone;
  const ends = [changed[0]!, changed.at(-1)!].map((of) =>
    placeOf(here, algorithm, author, { of, side: 'after' }),
  );
  select(author, Math.max(...ends), Math.max(...ends));
}

function connect() {
  if (connected) seen = carets;
  if (own !== null) {
    sharing!.switch(!sharing!.online);
    return;
  }
  if (connected) {
    play.act({ type: 'online', author: 0, online: false });
    return;
  }
  for (const [author, online] of here.online.entries()) {
    if (!online) play.act({ type: 'online', author, online: true });
  }
  play.playToEnd('end');
}
</script>

<div class="desk">
  <div class="head">
    {#each authors as { name, place } (place)}
      <div class="name by-{place}">
        <i></i>{name}
        {#if place === (own ?? 0)}
          {@const online = own === null ? connected : sharing!.online}
          <button type="button" class="switch" role="switch" aria-checked={online} data-name="online" onclick={connect}><i></i>{online ? 'online' : 'offline'}</button>
        {:else if own !== null}
          <span class="there">{here.online[place] ? 'elsewhere' : 'offline'}</span>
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
          selection={placesOf(i)}
          {connected}
          readonly={own !== null && own !== i}
          oninput={(input) => write(i, input)}
          onhold={(still) => (held[i] = still ? shownTo(i) : null)}
          onselect={(start, end) => select(i, start, end)}
          onrevert={(how) => revert(i, how)}
        />
      </div>
      <div class="foot">
        {#each ['undo', 'redo'] as const as how (how)}
          <button type="button" data-name="{how}-{i}" aria-label="{how === 'undo' ? 'Undo' : 'Redo'} what {author.name} did" disabled={(own !== null && own !== i) || reverted(here, i, how) === null} onclick={() => revert(i, how)}>{how === 'undo' ? 'Undo' : 'Redo'}</button>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
  .desk {
    display: grid;
    grid-template: 36px 1fr / 1fr 1fr;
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
    gap: 8px;
    font-weight: 700;
  }
  .name > i {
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
    gap: 8px;
    margin-left: auto;
    padding: 0 4px;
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
