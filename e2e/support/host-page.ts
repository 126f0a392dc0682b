import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { FigureView } from './site.ts';

/** Serves one page from another origin than the site's. The server keeps no process alive. */
export async function serveHostPage(
  html: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<string> {
  const server = createServer((_, response) => {
    response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8', ...headers });
    response.end(html);
  }).unref();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

/** Wraps an embed code in a page with a column of text. */
export const createBlogPage = (code: string): string =>
  `<!doctype html><link rel="icon" href="data:,"><title>A blog</title><body style="width:690px">${code}`;

/** Reads an embed code from the open Embed panel. */
export async function readEmbedCode(figure: FigureView, form: string): Promise<string> {
  await figure.root.getByLabel('Form', { exact: true }).selectOption(form);
  return figure.root.getByLabel(/for your own page/).inputValue();
}

/** Ticks moments in the open Embed panel, by their labels. */
export async function tickMoments(figure: FigureView, ...labels: readonly string[]): Promise<void> {
  for (const label of labels)
    await figure.root.locator(`[type=checkbox][value="${label}"]`).check();
}
