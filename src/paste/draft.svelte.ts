import { getContext } from 'svelte';
import { FIGURE_ID } from '#player/stage-context.ts';
import {
  type DraftState,
  editDraft,
  getCurrentTexts,
  getEarlierTexts,
  loadDraft,
  NO_DRAFT,
  replaceDraft,
  saveDraft,
  type Texts,
} from './draft-state.ts';

class Slot {
  state: DraftState = $state.raw(NO_DRAFT);
}
/** The page's drafts by key. They outlast their fields, also without storage. */
const slots = new Map<string, Slot>();

function getSlot(key: string, name: string): Slot {
  const known = slots.get(key);
  if (known) return known;
  const slot = new Slot();
  if (import.meta.env.SSR) return slot;
  slot.state = loadDraft(key, name);
  slots.set(key, slot);
  return slot;
}

/**
 * What a reader has typed into a field, or a group of fields. It survives a closed panel and a
 * reload of the tab. Whatever replaces it keeps it as `earlier`, for which the field offers a button.
 */
export class Draft {
  readonly #key: string;
  readonly #slot: Slot;
  readonly #getShown: () => Texts;

  /**
   * Call it while a component initializes. `name` is unique within the figure. If the fields follow
   * the figure's run, `getShown` returns that run's texts, and another run replaces the draft.
   */
  constructor(name: string, getShown: () => Texts = () => []) {
    const figure = getContext<string | undefined>(FIGURE_ID);
    this.#key = figure ? `${name} in ${figure}` : name;
    this.#slot = getSlot(this.#key, name);
    this.#getShown = getShown;
  }

  /** Texts of the fields; `null` if there is no draft. */
  get texts(): Texts | null {
    return getCurrentTexts(this.#slot.state, this.#getShown());
  }
  /** The reader's texts that were replaced last; `null` if there are none. */
  get earlier(): Texts | null {
    return getEarlierTexts(this.#slot.state, this.#getShown());
  }
  /** Whether the reader has written the texts, or changed them. */
  get isOwn(): boolean {
    return this.texts !== null && !this.#slot.state.isGiven;
  }

  /** Takes the reader's change. */
  edit(texts: Texts): void {
    this.#set(editDraft(this.#slot.state, this.#getShown(), texts));
  }
  /** Puts texts that the reader has not written, such as an example, in the draft's place. */
  replace(texts: Texts): void {
    this.#set(replaceDraft(this.#slot.state, this.#getShown(), texts));
  }
  /** Empties the draft, so that the fields show the run's texts. */
  setAside(): void {
    this.#set({ ...NO_DRAFT, earlier: replaceDraft(this.#slot.state, [], null).earlier });
  }
  /** Exchanges the draft and the earlier one. */
  restore(): void {
    const { earlier } = this;
    if (!earlier) return;
    this.replace(earlier);
    this.edit(earlier);
  }
  /** Ends a draft that has become a run, which the player keeps. */
  finish(): void {
    this.#set({ ...NO_DRAFT, earlier: this.earlier });
  }

  #set(state: DraftState): void {
    this.#slot.state = state;
    saveDraft(this.#key, state);
  }
}
