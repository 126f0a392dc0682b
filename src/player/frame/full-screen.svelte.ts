/** Expanded state of a figure. Without the Fullscreen API the figure fills the window instead. */
export class FullScreen {
  isActive = $state(false);
  readonly #getRoot: () => HTMLElement;

  constructor(getRoot: () => HTMLElement) {
    this.#getRoot = getRoot;
    $effect(() => {
      if (!this.isActive) return;
      // Loaded lazily, since few figures are expanded.
      const zooming = import('../embed/zoom.ts').then(({ fillScreen }) => fillScreen(getRoot()));
      return () => void zooming.then((end) => end());
    });
  }

  toggle = async (): Promise<void> => {
    const root = this.#getRoot();
    this.isActive = !this.isActive;
    if (!root.requestFullscreen) return;
    if (this.isActive) await root.requestFullscreen().catch(() => {});
    else if (document.fullscreenElement === root) await document.exitFullscreen();
  };

  /** Listener for `fullscreenchange`, since the browser may end full screen by itself. */
  onchange = (): void => {
    if (document.fullscreenElement !== this.#getRoot()) this.isActive = false;
  };
}
