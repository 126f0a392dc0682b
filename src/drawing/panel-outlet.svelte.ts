import { createContext, type Snippet } from 'svelte';

/** Slot below a figure's controls into which its stage renders the panel. */
export class PanelOutlet {
  /** Panel of the newest stage. A replaced stage is destroyed after its successor is mounted. */
  panel = $state.raw<Snippet | undefined>();
  /**
   * Registered panels. Not reactive: during teardown Svelte returns the previous value of state.
   */
  #panels: readonly Snippet[] = [];

  /** Registers a panel, and returns the function that removes it. */
  register(panel: Snippet): () => void {
    this.#panels = [...this.#panels, panel];
    this.panel = panel;
    return () => {
      this.#panels = this.#panels.filter((each) => each !== panel);
      this.panel = this.#panels.at(-1);
    };
  }
}

/** Svelte context of the outlet; absent if a stage is rendered outside a figure. */
export const [getPanelOutlet, setPanelOutlet, hasPanelOutlet] = createContext<PanelOutlet>();
