import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { BROWSER_ARGS, findBrowser } from '#scripts/browser.mjs';
import { buildSite } from '../built-site.ts';
import { type Exchange, HOST_PAGE, listElementMembers, performExchange } from '../host-messages.ts';

export interface RecordedMessages {
  /** Attributes and methods of `<lockstep-figure>`. */
  readonly element: readonly string[];
  /** In order, since each exchange continues from the previous one. */
  readonly exchanges: readonly (Exchange & { readonly reply: Readonly<Record<string, unknown>> })[];
}

const PAGE = '/embed/nat/two-cones/';
const command = (type: string, fields: object = {}) => ({ lockstep: 1, type, ...fields });
const FRAME = { type: 'frame' };

/** Every message and command of docs/embedding.md. */
const EXCHANGES: readonly Exchange[] = [
  { load: `${PAGE}?f=2&steps=1#?secret=abc`, awaited: { type: 'ready' } },
  { awaited: FRAME },
  { awaited: { type: 'resize' } },
  { awaited: { context: 'iframe.resize' } },
  { awaited: { message: 'height' } },
  { post: [command('goto', { f: 'dies' })], awaited: FRAME },
  { post: [command('step', { by: 2 })], awaited: FRAME },
  { post: [command('step', { by: -1 })], awaited: FRAME },
  { post: [command('report')], awaited: { type: 'ready' } },
  { post: [command('goto', { f: 'nowhere' })], awaited: { type: 'error' } },
  { post: [command('goto', { f: 0 })], awaited: FRAME },
  { press: 'PageUp', awaited: { type: 'edge' } },
  { press: 'b', awaited: { type: 'key' } },
  {
    post: [command('set', { theme: 'dark', motion: 'off', stops: [0, 5] }), command('report')],
    awaited: FRAME,
  },
  { press: 'PageDown', awaited: FRAME },
  { press: 'PageDown', awaited: { type: 'edge' } },
  { load: `${PAGE}?f=2&from=1&to=4`, awaited: { type: 'ready' } },
  { post: [command('play')], awaited: { type: 'frame', atEnd: true } },
  { post: [command('pause'), 'slide:start', 'slide:stop', command('report')], awaited: FRAME },
  { load: `${PAGE}?v=1&f=2&a=damaged`, awaited: { type: 'error' } },
  { load: `${PAGE}?f=1&ask=1&question=Q&choices=Heads|Tails&answer=2`, awaited: { type: 'ready' } },
  { click: 'Tails', awaited: { type: 'guess' } },
];

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Embeds a figure of the release's built site in a page of another origin, in Chromium. */
export async function record(checkout: string): Promise<RecordedMessages> {
  const { serveBuilt }: typeof import('../../src/cli/server/static-server.ts') = await import(
    join(checkout, 'src/cli/server/static-server.ts')
  );
  const site = serveBuilt(buildSite(checkout));
  const host = createServer((_, response) =>
    response.writeHead(200, { 'Content-Type': 'text/html' }).end(HOST_PAGE),
  );
  const executablePath = findBrowser()?.path;
  const browser = await chromium.launch({
    args: BROWSER_ARGS,
    ...(executablePath && { executablePath }),
  });
  try {
    const origin = await listen(site);
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    await page.goto(await listen(host));
    const exchanges = [];
    for (const exchange of EXCHANGES) {
      exchanges.push({ ...exchange, reply: await performExchange(page, origin, exchange) });
    }
    return { element: await listElementMembers(page, origin), exchanges };
  } finally {
    await browser.close();
    site.close();
    host.close();
  }
}
