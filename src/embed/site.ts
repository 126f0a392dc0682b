/** Paths of the site's pages, as patterns. `site.test.ts` compares them with `src/pages/`. */
const PAGES = [
  '404|about|follow|glossary|search|start|today|yours|slides(/talk)?',
  '(articles|figures|pieces|present)(/[^/]+)?',
  '(proofs|simulators)(/[^/]+){0,2}',
  '(cards|embed|oembed|play|stills)(/[^/]+){0,3}',
];
const PAGE_OR_FILE = new RegExp(`(/(${PAGES.join('|')}))?(/[^/]+\\.(html|ics|json|xml))?$`);
/** Every site has this file, and lets other origins read it. */
const HOST_SCRIPT = '/embed/host.js';

/** Results of `hasSite`, which the figures of a page share. */
const probes = new Map<string, Promise<boolean>>();

function hasSite(home: string): Promise<boolean> {
  const probe =
    probes.get(home) ??
    fetch(home + HOST_SCRIPT).then(
      // Some servers answer every unknown path with their home page.
      ({ ok, headers }) => ok && /javascript/.test(headers.get('Content-Type') ?? ''),
      () => false,
    );
  probes.set(home, probe);
  return probe;
}

/**
 * Finds the home page of the site that a `site` option names, and passes its URL without the final
 * slash to `useHome`, synchronously.
 *
 * A path such as `/figures/` may be a page of the site, or the directory that contains the site. It
 * counts as a page. If only the directory turns out to have a site, `useHome` is called again.
 */
export async function locateSite(site: URL, useHome: (home: string) => void): Promise<void> {
  const root = site.href.split('/', 3).join('/');
  const path = site.pathname.replace(/\/+$/, '');
  if (path.endsWith(HOST_SCRIPT)) return useHome(root + path.slice(0, -HOST_SCRIPT.length));
  const [home, directory] = [root + path.replace(PAGE_OR_FILE, ''), root + path];
  useHome(home);
  if (home !== directory && !(await hasSite(home)) && (await hasSite(directory)))
    useHome(directory);
}
