/** Distance that the page scrolls before an open dock folds again. */
const CLOSING_SCROLL_PX = 48;

/** Hide applies to all docks of the page. */
const allTools: DockTools[] = [];
let arePicturesHidden = false;

export function setPicturesHidden(areHidden: boolean): void {
  if (areHidden === arePicturesHidden) return;
  arePicturesHidden = areHidden;
  for (const tools of allTools) tools.setOpen(false);
}

function createButton(onclick: () => void): HTMLButtonElement {
  return Object.assign(document.createElement('button'), { type: 'button', onclick });
}

/**
 * A docked figure's buttons More and Hide, and the input that opens and folds it. They are no part
 * of the component, because a figure docks even if its scripts have not arrived.
 */
export class DockTools {
  readonly element = document.createElement('div');
  readonly #mount: HTMLElement;
  readonly #more = createButton(() => this.setOpen(!this.isOpen));
  readonly #hide = createButton(() => setPicturesHidden(!arePicturesHidden));
  #openedAt = 0;

  constructor(mount: HTMLElement) {
    this.#mount = mount;
    this.element.className = 'dock-tools control-band';
    this.element.append(this.#more, this.#hide);
    allTools.push(this);
    this.setOpen(false);
    for (const type of ['click', 'input', 'keydown'])
      mount.addEventListener(type, (event) => this.#onInput(event), { capture: true });
  }

  get isOpen(): boolean {
    return 'open' in this.#mount.dataset;
  }

  /** Whether the dock shows its caption, with or without the other folded parts. */
  get isInUse(): boolean {
    return 'inUse' in this.#mount.dataset;
  }

  /** Whether a text field of the figure has the focus. A phone's keyboard scrolls the page for it. */
  get isTyping(): boolean {
    const focused = document.activeElement;
    return this.#mount.contains(focused) && focused!.matches(':read-write');
  }

  setOpen(isOpen: boolean, isInUse = isOpen): void {
    if (isInUse) {
      setPicturesHidden(false);
      this.#openedAt = window.scrollY;
    }
    this.#mount.toggleAttribute('data-open', isOpen);
    this.#mount.toggleAttribute('data-in-use', isInUse);
    this.#mount.toggleAttribute('data-picture-hidden', arePicturesHidden);
    this.#more.ariaExpanded = String(isOpen);
    this.#more.textContent = isOpen ? 'Less' : 'More';
    this.#hide.textContent = arePicturesHidden ? 'Show' : 'Hide';
    this.#hide.ariaLabel = `${this.#hide.textContent} the picture`;
  }

  foldIfScrolled(): void {
    if (!this.isInUse) return;
    const limit = this.isTyping ? window.innerHeight : CLOSING_SCROLL_PX;
    if (Math.abs(window.scrollY - this.#openedAt) >= limit) this.setOpen(false);
  }

  #onInput(event: Event): void {
    const target = event.target as Element;
    const figure = target.closest<HTMLElement>('[data-docked] > .teaching');
    if (!figure) return;
    const { key = '' } = event as KeyboardEvent;
    // These keys scroll the page.
    if (/(Up|Down)$/.test(key)) return;
    const followsText = event.type === 'click' && target.matches('.away button');
    const isInUse = key !== 'Escape' && !followsText;
    this.setOpen(isInUse && this.isOpen, isInUse);
    if (!isInUse || target.closest('.transport')) return;
    // A step needs only its caption. Any other press, and a game, may need the folded parts.
    const { frame } = figure.dataset;
    requestAnimationFrame(() => {
      const hasStepped = figure.dataset.frame !== frame || figure.dataset.mode === 'playing';
      if (this.isInUse && (!hasStepped || figure.matches('.stage-bar'))) this.setOpen(true);
    });
  }
}
