import { tick } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import {
  createId,
  type Edit,
  EMPTY_TALK,
  editMyTalk,
  listItems,
  loadMyTalk,
  type MyTalk,
  type TalkItem,
  type TalkSection,
} from '#player/talk/my-talk.ts';
import {
  findPlace,
  insertItems,
  insertSection,
  placeItem,
  removeItem,
  removeSection,
} from '#player/talk/talk-edits.ts';
import { getRemovedId, loadRemovals, type Removal, restore, storeRemovals } from './removals.ts';

/** A longer talk opens with its sections folded. */
const MAX_UNFOLDED_SLIDES = 15;

export type Control = 'title' | 'remove' | 'up' | 'down' | 'place' | 'figure';

/** Returns the element ID of a control in the row of a slide or section. */
export const getControlId = (id: string, control: Control): string => `talk-${id}-${control}`;

/** State of the list on `/slides/`. Each edit is stored at once. */
export class Editor {
  talk: MyTalk = $state.raw(EMPTY_TALK);
  failure: Error | null = $state.raw(null);
  /** The latest is last. */
  removals: readonly Removal[] = $state.raw(loadRemovals());
  /** IDs of the sections whose slides are hidden. */
  readonly folded: Set<string> = new SvelteSet();
  /** ID of the slide whose further fields are shown. */
  expanded: string | null = $state(null);
  readonly items: readonly TalkItem[] = $derived(listItems(this.talk));

  /** Titles of the topics that have a simulator, by their IDs. */
  readonly simulators: Readonly<Record<string, string>>;

  constructor(simulators: Editor['simulators']) {
    this.simulators = simulators;
    this.reload();
    this.#foldLongTalk();
  }

  #show(getTalk: () => MyTalk): boolean {
    try {
      [this.talk, this.failure] = [getTalk(), null];
    } catch (error) {
      this.failure = error as Error;
    }
    return this.failure === null;
  }

  readonly reload = (): boolean => this.#show(loadMyTalk);

  /** Catches up with later pages of this tab, when Back has restored this one. */
  readonly resume = (): void => {
    this.reload();
    this.removals = loadRemovals();
  };

  #setRemovals(removals: readonly Removal[]): void {
    this.removals = removals;
    storeRemovals(removals);
  }

  /** Stores an edit, and returns whether that worked. */
  apply(edit: Edit): boolean {
    return this.#show(() => editMyTalk(edit));
  }

  /** Stores an edit that brings in a whole talk. */
  load(edit: Edit): boolean {
    if (!this.apply(edit)) return false;
    this.#setRemovals([]);
    this.expanded = null;
    this.#foldLongTalk();
    return true;
  }

  #foldLongTalk(): void {
    this.foldAll(this.talk.sections.length > 1 && this.items.length > MAX_UNFOLDED_SLIDES);
  }

  foldAll(isFolded: boolean): void {
    this.folded.clear();
    if (isFolded) for (const { id } of this.talk.sections) this.folded.add(id);
  }

  getNumber(id: string): number {
    return this.items.findIndex((item) => item.id === id) + 1;
  }

  /** Moves the focus to a row, and unfolds the section of a slide. */
  async focus(
    id: string,
    control: Control,
    block: 'nearest' | 'center' = 'nearest',
  ): Promise<void> {
    const section = this.talk.sections.find(({ items }) => items.some((item) => item.id === id));
    if (section) this.folded.delete(section.id);
    await tick();
    const element =
      document.getElementById(getControlId(id, control)) ??
      document.getElementById(getControlId(id, 'title'));
    element?.focus({ preventScroll: true });
    element?.scrollIntoView({ block });
  }

  /** Shows a slide with all its fields. */
  reveal(id: string): Promise<void> {
    this.expanded = id;
    return this.focus(id, 'place', 'center');
  }

  place(id: string, place: string): void {
    if (this.apply(placeItem(id, place))) void this.focus(id, 'place', 'center');
  }

  addText(place?: string): void {
    const id = createId();
    if (!this.apply(insertItems([{ id, title: '' }], place))) return;
    this.expanded = id;
    void this.focus(id, 'title', 'center');
  }

  addSection(): void {
    const id = createId();
    if (this.apply(insertSection({ id, title: '', items: [] }))) void this.focus(id, 'title');
  }

  /** Marks the place of the next added figure; `undefined` for the end. */
  markPlace(addsAfter: string | undefined): void {
    const former = this.talk.addsAfter;
    if (!this.apply((talk) => ({ ...talk, addsAfter }))) return;
    this.expanded = null;
    void this.focus(addsAfter ?? former!, addsAfter ? 'figure' : 'title', 'center');
  }

  removeItem(item: TalkItem, section: TalkSection): void {
    const index = section.items.findIndex(({ id }) => id === item.id);
    const next = section.items[index + 1] ?? section.items[index - 1] ?? section;
    const place = findPlace(this.talk, item.id);
    const name = `slide ${this.getNumber(item.id)}`;
    this.#remove(removeItem(item.id), { name, item, place }, next.id);
  }

  removeSection(section: TalkSection): void {
    const { sections, cover } = this.talk;
    const index = sections.findIndex(({ id }) => id === section.id);
    const next = sections[index + 1] ?? sections[index - 1] ?? cover;
    const name = section.title ? `“${section.title}”` : 'a section';
    this.#remove(removeSection(section.id), { name, section, index }, next.id);
  }

  /** The focus moves to the next row's Remove, so that one key removes several in a row. */
  #remove(edit: Edit, removal: Removal, nextId: string): void {
    if (!this.apply(edit)) return;
    this.#setRemovals([...this.removals, removal]);
    void this.focus(nextId, 'remove');
  }

  undo(): void {
    const removal = this.removals.at(-1);
    if (!removal || !this.apply(restore(removal))) return;
    this.#setRemovals(this.removals.slice(0, -1));
    void this.focus(getRemovedId(removal), 'remove');
  }
}
