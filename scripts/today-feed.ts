import { renderFeed } from '#site/today/feed.ts';

/** Prints `/today.xml` as of now, for a daily job that renews the file without a build. */
const [site = ''] = process.argv.slice(2);
if (URL.canParse(site)) console.log(await renderFeed(new URL(site), new Date()));
else {
  console.error('Give the site’s address: node scripts/today-feed.ts https://your.example');
  process.exitCode = 2;
}
