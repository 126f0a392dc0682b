import type { APIContext } from 'astro';
import { expect, test } from 'vitest';
import { onRequest } from './middleware.ts';

const headers = { 'Content-Type': 'text/html' };
const serve = (response: Response) => onRequest({} as APIContext, async () => response);

test('an error in the middle of a page fails the request before anything is sent', async () => {
  const body = new ReadableStream({
    start: (stream) => stream.enqueue(new TextEncoder().encode('<header>')),
    pull: (stream) => stream.error(new Error('content/notes.mdx:16')),
  });
  await expect(serve(new Response(body, { headers }))).rejects.toThrow('content/notes.mdx:16');
});

test('a page keeps its status and its text', async () => {
  const response = (await serve(new Response('<p>“Gone”', { status: 404, headers })))!;
  expect([response.status, await response.text()]).toEqual([404, '<p>“Gone”']);
});
