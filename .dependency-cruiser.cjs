/** Import rules between the layers of ARCHITECTURE.md. */
const ENGINE = '^src/topics/[^/]+/engine/';
const TESTS = '\\.(test|spec)\\.ts$|/testing/';

module.exports = {
  forbidden: [
    {
      name: 'no-cycles',
      severity: 'error',
      from: {},
      // Type-only and dynamic imports form no cycle at load time.
      to: {
        circular: true,
        viaOnly: { dependencyTypesNot: ['type-only', 'dynamic-import'] },
      },
    },
    {
      name: 'no-testing-code-in-the-product',
      severity: 'error',
      from: { path: '^src/', pathNot: TESTS },
      to: { path: TESTS },
    },
    {
      name: 'core-knows-no-one',
      comment: 'The stepping core knows no topic, no figure, no page and no browser.',
      severity: 'error',
      from: { path: '^src/core/', pathNot: TESTS },
      to: {
        path: '^src/(?!core/)|(^|/)node_modules/(svelte|astro|d3|xstate)|^(node:)?(fs|path|os)',
      },
    },
    {
      name: 'engines-are-pure',
      comment: 'An engine imports the core, its own topic’s engine code and headless libraries.',
      severity: 'error',
      from: { path: ENGINE, pathNot: TESTS },
      to: {
        path: '^src/(?!core/|topics/[^/]+/engine/)|(^|/)node_modules/(svelte|astro|d3(?!-array)|xstate|comlink)|\\.svelte$',
      },
    },
    {
      name: 'engines-need-no-node',
      severity: 'error',
      from: { path: `${ENGINE}|^src/core/|^src/player/`, pathNot: TESTS },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'topics-stay-apart',
      comment:
        'What two topics share moves down into core or player. Only the figure that plays one run under Raft and under Paxos needs two engines.',
      severity: 'error',
      from: { path: '^src/topics/([^/]+)/', pathNot: '^src/topics/raft/engine/raft-vs-paxos/' },
      to: { path: '^src/topics/([^/]+)/', pathNot: '^src/topics/$1/' },
    },
    {
      name: 'headless-topic',
      comment: 'The descriptor, its scenarios and its commands run in Node without a browser.',
      severity: 'error',
      from: {
        path: '^src/topics/[^/]+/([^/]+\\.ts$|(scenarios|games|cli|paste|workers|compared)/)',
        pathNot: TESTS,
      },
      to: { path: '/figures/|\\.svelte$|^src/(player|embed|site|pages)/' },
    },
    {
      name: 'player-knows-no-topic',
      severity: 'error',
      from: { path: '^src/player/' },
      to: { path: '^src/(topics|catalog|site|pages|embed)' },
    },
    {
      name: 'd3-is-mathematics',
      comment: 'Svelte alone owns the DOM.',
      severity: 'error',
      from: { path: '^src/' },
      to: {
        path: '(^|/)node_modules/(d3-selection|d3-transition|d3)/|^d3(-selection|-transition)?$',
      },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['svelte', 'import', 'node', 'default'],
    },
  },
};
