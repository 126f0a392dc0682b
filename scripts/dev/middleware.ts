import type { MiddlewareHandler } from 'astro';

/**
 * Renders a page to its end before it is sent. Astro can show an error only before the first byte,
 * so a mistake further down in an article would otherwise leave a blank page.
 */
export const onRequest: MiddlewareHandler = async (_, next) => {
  const response = await next();
  if (!response.headers.get('Content-Type')?.startsWith('text/html')) return response;
  return new Response(await response.text(), response);
};
