/** Purpose of each program that ends an npm script. Records hold the purpose, so a program may move. */
const PURPOSES: Readonly<Record<string, string>> = {
  'astro dev': 'serves the site live',
  'node scripts/astro.mjs dev': 'serves the site live',
  'node scripts/serve.ts': 'serves the built site',
  'astro build': 'builds the site',
  'node scripts/astro.mjs build': 'builds the site',
  'node scripts/cards.ts': 'builds the site with its cards',
  'node scripts/release-size.ts': 'builds the site with its cards',
  'node scripts/test.ts': 'checks everything',
  'node scripts/test.ts all': 'checks everything',
  'node scripts/test.ts quick': 'runs the checks that need no browser',
  'node scripts/test.ts changed': 'runs the checks that the changed files can affect',
  'prettier --write --log-level warn --cache --cache-location .cache/prettier src': 'formats',
  'node src/cli.ts': 'runs engines',
  'node scripts/prepare.mjs': 'prepares the package',
  'node scripts/setup.mjs --no-browser': 'installs the tools',
  'node scripts/setup.mjs --site': 'installs the packages of the site',
  'node scripts/pack-site.ts': 'packs the built site',
  'node scripts/lighthouse.ts': 'measures pages with Lighthouse',
  'node scripts/measure-dead-space.ts': 'measures the empty space in figures',
  'node scripts/compare-pictures.ts': 'compares the pictures of two versions',
  'node --expose-gc scripts/bench.ts': 'runs the benchmarks',
  'node scripts/pars.ts': 'computes the pars of games',
  'node compat/record.ts': 'records a release',
  'node src/topics/plug/testing/record/record.ts': 'records power cuts on ext4 and XFS',
  'node scripts/scenarios.ts': 'lists the scenarios and labels for an article',
  'node scripts/new-piece.ts': 'creates a piece',
  'node scripts/new-topic.ts': 'creates a topic',
  'node scripts/test.ts thorough': 'runs the unit tests without sampling',
  'THOROUGH=1 vitest run': 'runs the unit tests without sampling',
  'node src/topics/nat/testing/record/record.ts': 'compares NAT with the Linux kernel',
  'node scripts/test-databases.ts': 'compares isolation with real databases',
  'node scripts/check-nginx.ts': 'checks the configuration for nginx',
  'node scripts/talk-pictures.ts': 'draws the pictures of the talk',
};

/** The last program of a script, through the scripts that it runs in turn. */
function resolveProgram(scripts: Readonly<Record<string, string>>, name: string): string {
  // npm puts this folder on the path, so the prefix selects the same program.
  const last = scripts[name]!.split('&&').at(-1)!.trim().replace('node_modules/.bin/', '');
  const next = /^npm run (?:-s )?([\w:-]+)$/.exec(last)?.[1];
  return next ? resolveProgram(scripts, next) : last;
}

/** Maps each npm script to its purpose, or else to its last program. */
export const describeScripts = (
  scripts: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.keys(scripts).map((name) => {
      const program = resolveProgram(scripts, name);
      return [name, PURPOSES[program] ?? program];
    }),
  );
