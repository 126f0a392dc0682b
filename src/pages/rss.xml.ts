import rss from '@astrojs/rss';
import type { APIContext } from 'astro';
import { resolveOnSite } from '#core/base-path.ts';
import { getListings } from '#site/search/listings.ts';

export function GET({ site }: APIContext) {
  const listings = getListings();
  return rss({
    title: 'Lockstep',
    description:
      'Articles on distributed systems and storage in which every figure is a live simulation.',
    site: resolveOnSite('/', site!),
    items: listings
      .toSorted((a, b) => Number(b.published ?? 0) - Number(a.published ?? 0))
      .map(({ title, description, url, published, kind }) => ({
        title,
        description,
        link: resolveOnSite(url, site!).href,
        pubDate: published,
        categories: [kind],
      })),
  });
}
