// Runs `npm start`, and checks that it serves the home page, an article and a bundled figure. Prints
// the time until each.
import { startSite } from './setup/start-site.mjs';

/** A text that each page must contain, by the page's path. */
const PAGES = {
  '/': 'class="figure',
  '/articles/paxos-board-game/': 'data-mount',
  '/embed/nat/two-cones/': 'type="importmap"',
};

const { fetchWhenReady } = startSite(process.argv[2] ?? '4390');
for (const [path, text] of Object.entries(PAGES)) {
  if (!(await fetchWhenReady(path)).includes(text)) throw new Error(`${path} lacks ${text}.`);
  console.log(`${path} was served after ${process.uptime().toFixed(1)} s.`);
}
process.exit();
