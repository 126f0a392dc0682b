import type { APIContext, InferGetStaticPropsType } from 'astro';
import { allArticles } from '#site/content/articles.ts';
import { resolveFigure } from '#site/content/figure-names.ts';
import { getHomeUrl } from '#site/home-url.ts';
import { createOEmbed } from '../_oembed.ts';

export function getStaticPaths() {
  return allArticles.flatMap(({ slug, data: { title }, poster }) =>
    poster ? [{ params: { slug }, props: { title, poster } }] : [],
  );
}

type Props = InferGetStaticPropsType<typeof getStaticPaths>;

/** An article cannot be framed, so its response embeds its poster figure. */
export async function GET({ props, site, url }: APIContext<Props>) {
  const { title, poster } = props;
  const { topic, figure, scenario } = await resolveFigure(poster);
  const answer = await createOEmbed({
    site: getHomeUrl({ site, url }),
    title,
    topic,
    figure,
    scenario: scenario.id,
    frame: scenario.poster,
  });
  return Response.json(answer);
}
