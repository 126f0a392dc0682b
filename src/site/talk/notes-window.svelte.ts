import { getDirection } from '#player/talk/direction.ts';

/** Second window with the speaker's notes and a timer. */

export interface Notes {
  /** The slide's number, and its state if it is playing or blank. */
  readonly status: string;
  readonly headline: string;
  readonly paragraphs: readonly string[];
  readonly nextHeadline: string;
}

const PAGE = `<title>Notes</title><style>
  body { display: grid; grid-template-rows: auto auto 1fr auto; height: 100vh; margin: 0; font: 20px/1.45 system-ui }
  header { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 14px; border-bottom: 1px solid #8886 }
  header, h1, main, footer { margin: 0; padding: 10px 22px; overflow-wrap: anywhere }
  [role=timer] { font-size: 36px; font-weight: 700; font-variant-numeric: tabular-nums }
  button { padding: 6px 12px; font: 15px system-ui }
  #status { margin-left: auto }
  h1 { font-size: 24px; line-height: 1.25 }
  main { padding-top: 0; overflow-y: auto; white-space: pre-line }
  footer { background: #8882 }
</style>
<header><span role="timer"></span><button>Reset</button><span id="clock"></span><span id="status"></span></header>
<h1></h1><main tabindex="0"></main><footer><b>Next:</b> <span id="next"></span></footer>`;

const TICK_MS = 500;

function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

const fill = (element: Element, text: string): Element =>
  Object.assign(element, { textContent: text, dir: getDirection(text) });

export class NotesWindow {
  #window = $state.raw<Window | null>(null);
  /** The timer runs from the first opening, so that closing the window does not reset it. */
  #start: number | undefined;

  /** Opens the window, and returns whether the browser allowed it. */
  open(onkeydown: (event: KeyboardEvent) => void): boolean {
    if (this.#window?.closed === false) {
      this.#window.focus();
      return true;
    }
    const opened = window.open('', 'notes', 'popup,width=640,height=720');
    if (!opened) return false;
    const { document } = opened;
    document.documentElement.innerHTML = PAGE;
    document.documentElement.lang = 'en';
    this.#start ??= Date.now();
    const tick = (): void => {
      const time = new Date().toLocaleTimeString([], { timeStyle: 'short' });
      document.querySelector('[role=timer]')!.textContent = formatElapsed(
        Date.now() - this.#start!,
      );
      document.querySelector('#clock')!.textContent = time;
    };
    tick();
    opened.setInterval(tick, TICK_MS);
    document.querySelector('button')!.onclick = ({ currentTarget }) => {
      this.#start = Date.now();
      // Space would otherwise press the button again.
      (currentTarget as HTMLElement).blur();
    };
    opened.onkeydown = onkeydown;
    addEventListener('pagehide', () => opened.close());
    this.#window = opened;
    return true;
  }

  show({ status, headline, paragraphs, nextHeadline }: Notes): void {
    if (!this.#window || this.#window.closed) return;
    const { document } = this.#window;
    document.querySelector('#status')!.textContent = status;
    fill(document.querySelector('h1')!, headline);
    fill(document.querySelector('#next')!, nextHeadline);
    const create = (text: string): Element => fill(document.createElement('p'), text);
    document.querySelector('main')!.replaceChildren(...paragraphs.map(create));
  }
}
