/**
 * `<lockstep-figure topic="lsm" scenario="crash" frame="rotated">`: custom element for third-party
 * pages. Wraps an iframe that follows the figure's height, with methods and events instead of
 * messages. Served as /embed/host.js, at most 2 kB gzipped; docs/embedding.md is the contract.
 */

/** URL parameter of the iframe, by attribute name. */
const PARAMETERS = {
  frame: 'f',
  /** Encoded run, as Share writes it. */
  run: 'a',
  from: 'from',
  to: 'to',
  view: 'view',
  controls: 'controls',
  theme: 'theme',
  motion: 'motion',
  autoplay: 'autoplay',
  steps: 'steps',
  print: 'print',
};

/** Attributes that are sent to a running figure as a `set` command instead of reloading it. */
const LIVE_ATTRIBUTES = ['theme', 'motion'];

interface HostCommand {
  readonly type: string;
  readonly [payload: string]: unknown;
}

export class LockstepFigure extends HTMLElement {
  static observedAttributes: readonly string[] = [
    'site',
    'topic',
    'scenario',
    'title',
    ...Object.keys(PARAMETERS),
  ];

  #iframe?: HTMLIFrameElement;
  /** Commands queued until the figure is ready; `null` from then on. */
  #queue: HostCommand[] | null = [];

  connectedCallback(): void {
    addEventListener('message', this.#onMessage);
    this.#queue = [];
    if (this.#iframe) {
      // A frame that is moved in its document loads again, from the address it first had.
      for (const name of ['frame', ...LIVE_ATTRIBUTES]) {
        this.attributeChangedCallback(name, null, this.getAttribute(name));
      }
      return;
    }
    // A copy of an element brings its frame along.
    this.#iframe = this.querySelector('iframe') ?? this.#createIframe();
    // Existing children are the fallback for readers without this script.
    if (!this.contains(this.#iframe)) this.replaceChildren(this.#iframe);
  }

  disconnectedCallback(): void {
    removeEventListener('message', this.#onMessage);
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (!this.#iframe || before === value) return;
    if (name === 'title') this.#setTitle(this.#iframe);
    else if (name === 'frame' && value !== null) this.goto(value);
    else if (LIVE_ATTRIBUTES.includes(name)) this.#send({ type: 'set', [name]: value ?? 'auto' });
    else this.#load(this.#iframe);
  }

  /** Steps forward, or back where `by` is below zero. */
  step(by = 1): void {
    this.#send({ type: 'step', by });
  }
  /** Shows a frame: its number from 0, or one of its labels. */
  goto(frame: number | string): void {
    this.#send({ type: 'goto', f: /^\d+$/.test(`${frame}`) ? +frame : frame });
  }
  play(): void {
    this.#send({ type: 'play' });
  }
  pause(): void {
    this.#send({ type: 'pause' });
  }

  #createIframe(): HTMLIFrameElement {
    const frame = document.createElement('iframe');
    frame.loading = 'lazy';
    frame.allow = 'fullscreen; clipboard-write';
    frame.setAttribute('sandbox', 'allow-scripts allow-popups allow-downloads');
    frame.style.cssText = 'display:block;width:100%;aspect-ratio:16/9;border:0';
    this.#load(frame);
    return frame;
  }

  #load(frame: HTMLIFrameElement): void {
    const path = [this.getAttribute('topic'), this.getAttribute('scenario')];
    // Without the attribute, the site that this script came from; a bundle has none.
    const site = this.getAttribute('site') ?? import.meta.url;
    if (!site) throw new Error('<lockstep-figure> needs the attribute site="https://…".');
    const url = new URL(
      `/embed/${path.map((part) => encodeURIComponent(part ?? '')).join('/')}/`,
      site,
    );
    for (const [name, parameter] of Object.entries(PARAMETERS)) {
      const value = this.getAttribute(name);
      // `steps` and `autoplay` may stand without a value.
      if (value !== null) url.searchParams.set(parameter, value || '1');
    }
    // A host page with a fixed colour scheme overrides the system's.
    const { colorScheme } = getComputedStyle(this);
    if (!this.hasAttribute('theme') && /^(light|dark)$/.test(colorScheme)) {
      url.searchParams.set('theme', colorScheme);
    }
    this.#queue = [];
    frame.src = url.href;
    this.#setTitle(frame);
  }

  #setTitle(frame: HTMLIFrameElement): void {
    frame.title = this.title || `Figure: ${this.getAttribute('scenario')}`;
  }

  #send(command: HostCommand): void {
    if (this.#queue) this.#queue.push(command);
    else this.#iframe!.contentWindow?.postMessage({ lockstep: 1, ...command }, '*');
  }

  #onMessage = ({ source, data }: MessageEvent): void => {
    // The check uses `source`, since the origin of a sandboxed frame is "null".
    if (data?.lockstep !== 1 || !source || source !== this.#iframe?.contentWindow) return;
    const { lockstep: _, type, ...detail } = data;
    if (type === 'resize') {
      this.#iframe!.style.height = `${+detail.height}px`;
      return;
    }
    if (type === 'ready') {
      const queued = this.#queue ?? [];
      this.#queue = null;
      for (const command of queued) this.#send(command);
    }
    if (['ready', 'frame', 'edge', 'error'].includes(type)) {
      this.dispatchEvent(new CustomEvent(`lockstep-${type}`, { detail, bubbles: true }));
    }
  };
}

// Two figures on a page may each bring the script.
if (!customElements.get('lockstep-figure')) {
  customElements.define('lockstep-figure', LockstepFigure);
}
