import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import puppeteer, { type KeyInput, type LaunchOptions } from 'puppeteer-core';
import { Builder, Key, Origin } from 'selenium-webdriver';
import { BROWSER_ARGS, findBrowser, findOthers } from '../scripts/browser.mjs';

/**
 * A browser of any engine with one page. Of Firefox and WebKit Playwright drives only builds of
 * its own, which cannot be had everywhere, so each is driven by what is kept for that.
 */
export interface Engine {
  open(url: string): Promise<void>;
  /** Runs a function in the page. It sees nothing but its argument, which is sent as JSON. */
  ask<A, R>(task: (argument: A) => Promise<R>, argument: A): Promise<R>;
  click(x: number, y: number): Promise<void>;
  /** A key by the name that its event has. */
  press(key: string): Promise<void>;
  /** What the browser has complained of, where it can be heard. */
  readonly complaints: readonly string[];
  close(): Promise<void>;
}

const SIZE = { width: 1280, height: 900 };

async function launch(options: LaunchOptions): Promise<Engine> {
  const browser = await puppeteer.launch(options);
  const page = await browser.newPage();
  await page.setViewport(SIZE);
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warn'].includes(message.type())) complaints.push(message.text());
  });
  return {
    complaints,
    open: async (url) => void (await page.goto(url)),
    ask: (task, argument) => page.evaluate(task as never, argument) as never,
    click: (x, y) => page.mouse.click(x, y),
    press: (key) => page.keyboard.press(key as KeyInput),
    close: () => browser.close(),
  };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  server.close();
  return port;
}

/** It cannot do without a screen, so it gets one that nobody sees. */
async function webkit(program: string): Promise<Engine> {
  const size = `${SIZE.width}x${SIZE.height}x24`;
  const screen = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', size, '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const [display] = await once(screen.stdio[3]!, 'data');
  const port = await freePort();
  const server = spawn(program, [`--port=${port}`], {
    // Compositing would emulate a GPU in software.
    env: {
      ...process.env,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      DISPLAY: `:${String(display).trim()}`,
    },
    stdio: 'ignore',
  });
  const start = () =>
    new Builder()
      .usingServer(`http://127.0.0.1:${port}`)
      .withCapabilities({ browserName: 'MiniBrowser' })
      .build();
  // It listens a moment after it has started.
  const driver = await start().catch(async () => {
    await new Promise((done) => setTimeout(done, 2000));
    return start();
  });
  await driver.manage().setTimeouts({ script: 120_000 });
  await driver
    .manage()
    .window()
    .setRect({ x: 0, y: 0, ...SIZE });
  return {
    complaints: [],
    open: (url) => driver.get(url),
    ask: async (task, argument) => {
      // The page's own policy forbids to make a function out of text there.
      const script = `const [argument, done] = arguments;
        (${task})(argument).then((value) => done({ value }), (error) => done({ error: String(error) }));`;
      type Answer = { readonly value: never; readonly error?: string };
      const { value, error } = await driver.executeAsyncScript<Answer>(script, argument);
      if (error) throw new Error(error);
      return value;
    },
    click: (x, y) => driver.actions().move({ x, y, origin: Origin.VIEWPORT }).click().perform(),
    press: (key) => {
      const name = key.replaceAll(/(?!^)([A-Z])/g, '_$1').toUpperCase();
      return driver
        .actions()
        .sendKeys((Key as unknown as Record<string, string>)[name] ?? key)
        .perform();
    },
    close: async () => {
      await driver.quit();
      server.kill();
      screen.kill();
    },
  };
}

const found = findOthers();
const chromium = { executablePath: findBrowser()?.path ?? '', args: BROWSER_ARGS };
const firefox = { browser: 'firefox', executablePath: found.firefox ?? '' } as const;
/** Engines by name, each with what starts it, or `null` where it is not installed. */
export const engines: Readonly<Record<string, (() => Promise<Engine>) | null>> = {
  Chromium: () => launch(chromium),
  Firefox: found.firefox ? () => launch(firefox) : null,
  WebKit: found.webkit ? () => webkit(found.webkit!) : null,
};
