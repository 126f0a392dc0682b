/** Checks that run in the page, since a round trip takes several animation frames. */
interface ReadingProbe {
  frames(count: number): Promise<void>;
  /** Polls a condition at each animation frame, for five seconds at most. */
  until(holds: () => boolean): Promise<boolean>;
  /** Scrolls until a sentence begins at a share of the window's height. */
  scrollTo(sentence: HTMLElement, share: number): Promise<void>;
  /** Scrolls until a sentence is the last one that has passed the line at which it is read. */
  read(sentence: HTMLElement): Promise<void>;
  /** Hydrates a figure, and dismisses its invitation. */
  activate(figure: HTMLElement): Promise<void>;
  isCurrent(sentence: HTMLElement): boolean;
  /** Lists which of sentence, picture and caption are not fully visible. */
  listHiddenParts(sentence: HTMLElement): readonly string[];
}
declare global {
  interface Window {
    reading: ReadingProbe;
  }
}

export function installReadingProbe(): void {
  const frames = async (count: number) => {
    for (let i = 0; i < count; i++) await new Promise((done) => requestAnimationFrame(done));
  };
  const isWithin = (inner: DOMRect, top: number, bottom: number) =>
    inner.top >= top - 1 && inner.bottom <= bottom + 1;
  const scrollTo = (sentence: HTMLElement, share: number) => {
    const { top } = sentence.getClientRects()[0]!;
    window.scrollBy({ top: top - share * window.innerHeight, behavior: 'instant' });
    return frames(2);
  };
  window.reading = {
    frames,
    scrollTo,
    async until(holds) {
      const end = performance.now() + 5000;
      while (!holds() && performance.now() < end) await frames(1);
      return holds();
    },
    async activate(figure) {
      const detail = { figure: figure.id, frame: figure.dataset.frame };
      document.dispatchEvent(new CustomEvent('lockstep:goto', { detail }));
      while (!figure.matches('[data-ready]:not(.inviting)')) await frames(1);
    },
    async read(sentence) {
      const own = document.getElementById(sentence.dataset.points!)!;
      for (let tries = 0; tries < 12; tries++) {
        const figure = document.querySelector('.folded > .figure') ?? own;
        const end = figure.getBoundingClientRect().bottom;
        const free = Math.min(Math.max(0, end), window.innerHeight);
        const line = free + 0.4 * (window.innerHeight - free);
        const first = sentence.getClientRects()[0]!;
        const { left, width } = sentence.closest('.article > *')!.getBoundingClientRect();
        const past = first.top + (first.height * (first.left - left)) / width - line;
        if (past <= 0 && past > -3) return;
        window.scrollBy({ top: past + 1, behavior: 'instant' });
        await frames(2);
      }
    },
    isCurrent: (sentence) => sentence.getAttribute('aria-current') === 'true',
    listHiddenParts(sentence) {
      const figure = document.getElementById(sentence.dataset.points!)!;
      const stage = figure.querySelector('.stage')!.getBoundingClientRect();
      const shown = (selector: string) =>
        [...figure.querySelectorAll(selector)].filter((one) => one.checkVisibility());
      const [picture] = shown('.stage .picture');
      const pictures = [picture!, ...shown('.stage [data-kept]')];
      const caption = figure.querySelector('.caption .words')!.getBoundingClientRect();
      const isSeen = (rect: DOMRect) =>
        sentence.contains(document.elementFromPoint(rect.left + 4, rect.top + rect.height / 2));
      const checks = {
        picture: pictures.every((one) =>
          isWithin(one.getBoundingClientRect(), Math.max(0, stage.top), stage.bottom),
        ),
        caption: isWithin(caption, stage.bottom, window.innerHeight),
        sentence: [...sentence.getClientRects()].every(isSeen),
      };
      return Object.entries(checks).flatMap(([part, whole]) => (whole ? [] : [part]));
    },
  };
}
