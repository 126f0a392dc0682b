import type { Page } from '@playwright/test';

type Message = Readonly<Record<string, unknown>>;

/** An input to an embedded figure, and the message that it is expected to cause. */
export interface Exchange {
  /** Path of an embed page to load into the host's iframe. */
  readonly load?: string;
  /** Messages that the host posts. */
  readonly post?: readonly unknown[];
  /** Key that the reader presses in the figure. */
  readonly press?: string;
  /** Text of a button that the reader presses. */
  readonly click?: string;
  /** Fields that identify the reply. */
  readonly awaited: Message;
}

/** Fields of prose and of measurements, of which only the type is compared. */
const VARIABLE_FIELDS = ['caption', 'message', 'height', 'ratio', 'value', 'src'];
const REPLY_TIMEOUT_MS = 15_000;

interface HostWindow {
  received: Message[];
}

/** Replaces the variable fields by their types. WordPress's `message` is a constant. */
const normalize = (message: Message): Message =>
  Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      name,
      VARIABLE_FIELDS.includes(name) && value !== 'height' ? typeof value : value,
    ]),
  );

/** Markup of the page on which `performExchange` works. */
export const HOST_PAGE = `<!doctype html><link rel="icon" href="data:,"><title>A host</title>
<iframe width="960" height="800" sandbox="allow-scripts"></iframe>
<script>received = []; onmessage = ({ data }) => received.push(data);</script>`;

/**
 * Performs an exchange on `HOST_PAGE`, and returns the reply. An exchange without input looks among
 * the messages since the last input.
 */
export async function performExchange(
  page: Page,
  origin: string,
  { load, post = [], press, click, awaited }: Exchange,
): Promise<Message> {
  const figure = page.frameLocator('iframe');
  if (load || press || click || post.length > 0) {
    await page.evaluate(() => (window as unknown as HostWindow).received.splice(0));
  }
  await page.locator('iframe').evaluate(
    (iframe: HTMLIFrameElement, { source, messages }) => {
      if (source) iframe.src = source;
      for (const message of messages) iframe.contentWindow!.postMessage(message, '*');
    },
    { source: load && `${origin}${load}`, messages: post },
  );
  if (press) await figure.locator('section.figure').press(press);
  if (click) await figure.getByRole('button', { name: click }).click();
  const reply = await page.waitForFunction(
    (fields) =>
      (window as unknown as HostWindow).received.find((message) =>
        Object.entries(fields).every(([name, value]) => message[name] === value),
      ),
    awaited,
    { timeout: REPLY_TIMEOUT_MS },
  );
  return normalize((await reply.jsonValue())!);
}

/** Lists the attributes that `<lockstep-figure>` observes, and its methods. */
export const listElementMembers = (page: Page, origin: string): Promise<readonly string[]> =>
  page.evaluate(async (script) => {
    await import(script);
    const element = customElements.get('lockstep-figure')!;
    const methods = Object.getOwnPropertyNames(element.prototype).filter(
      (name) => !/^constructor$|Callback$/.test(name),
    );
    return [...Reflect.get(element, 'observedAttributes'), ...methods.map((name) => `${name}()`)];
  }, `${origin}/embed/host.js`);
