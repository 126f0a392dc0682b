import type { CodeSplittingGroup } from 'rolldown';

/**
 * Groups of modules that the browser loads as one script each. Without them the bundler splits
 * shared code into dozens of small files, each of which is a request.
 */

/** Modules by the start of their path in `src`. `chunks.test.ts` checks that each matches a file. */
export const MODULES = {
  /** Pages need these before any figure. */
  page: [
    'catalog/figures.ts',
    'core/base-path.ts',
    'player/loading/early-input.ts',
    'player/browser/figure-events.ts',
    'player/browser/page-url.ts',
    'player/loading/retry-load.ts',
    'site/article/next-task.ts',
    'site/article/reader-presence.ts',
    'site/article/reading-line.ts',
    'site/article/running-figures.ts',
    'site/navigation/place.ts',
    'site/navigation/progress.ts',
    'site/oldest-browsers.ts',
  ],
  /** A group takes its imports along, so this module would end up in one topic's script. */
  rules: ['core/rules.ts'],
  /** Pages without a figure copy text too, and must not load the figures' script for that. */
  clipboard: ['player/browser/clipboard.ts'],
  /** Drawing components are listed by name, so that a new one does not add to every page. */
  figures: [
    'core/',
    'player/',
    'drawing/Legend',
    'drawing/Panel.svelte',
    'drawing/SharedElement.svelte',
    'drawing/controls/Button',
    'drawing/controls/Menu.svelte',
    'drawing/Stage.svelte',
    'drawing/controls/Toggle.svelte',
    'drawing/colours.ts',
    'drawing/description.svelte.ts',
    'drawing/hidden-layout.ts',
    'drawing/panel-outlet.svelte.ts',
    'drawing/percent.ts',
  ],
  /** Exceptions to `figures`, which are loaded on demand or by few figures. */
  optional: [
    'core/challenge.ts',
    'core/command.ts',
    'core/decode-text.ts',
    'core/engine-tables.ts',
    'core/event-queue.ts',
    'core/gunzip.ts',
    'core/link',
    'core/packed-text.ts',
    'core/run-file.ts',
    'core/search/',
    'core/size-limit.ts',
    'core/worker-service.ts',
    'player/stage/Still.svelte',
    'player/access/',
    'player/ask/',
    'player/controls/',
    'player/embed/',
    'player/export/',
    'player/stage/frame-state.svelte.ts',
    'player/frame/BranchMenu.svelte',
    'player/frame/branch-title.ts',
    'player/frame/saved-figure.ts',
    'player/game/',
    'player/jobs/',
    'player/layout/dock-fit.ts',
    'player/layout/keep-clear.ts',
    'player/legend/',
    'player/loading/load-failure.ts',
    'player/marks/contrast.ts',
    'player/marks/draw-marks.ts',
    'player/marks/geometry.ts',
    'player/marks/marker.ts',
    'player/marks/marks.ts',
    'player/marks/place-tag.ts',
    'player/marks/recede.ts',
    'player/marks/strengths.ts',
    'player/marks/survey.ts',
    'player/offline/',
    'player/runs/saved-position.ts',
    'player/share/',
    'player/sketch/',
    'player/slide/',
    'player/talk/',
    'player/views/RulesButton.svelte',
    'player/views/ViewPane.svelte',
    'player/views/ViewStage.svelte',
    'player/views/algorithm/',
    'player/views/load-view.ts',
    'player/views/open-question.ts',
    'player/views/take-place.ts',
    'player/views/timeline/',
  ],
  /** Few figures search. Like `rules`, this module would otherwise end up in one topic's script. */
  explore: ['core/search/explore.ts'],
  /** The same holds for this one, which the largest engines do not use. */
  tables: ['core/engine-tables.ts'],
  /** Large engines that their simulator does not need. */
  laterEngines: [
    'topics/crdt/engine/fast/',
    'topics/crdt/engine/replay/',
    'topics/crdt/engine/trace/',
    'topics/flp/engine/custom/',
    'topics/flp/engine/lemmas/',
    'topics/isolation/engine/anomaly-game/',
    'topics/isolation/engine/describe-anomaly.ts',
    'topics/isolation/engine/exploration/',
    'topics/isolation/engine/formal/',
    'topics/isolation/engine/models/',
    'topics/lsm/engine/fast/',
    'topics/lsm/engine/large-store/',
    'topics/lsm/engine/others/',
    'topics/lsm/engine/race/',
    'topics/lsm/engine/runs/',
    'topics/lsm/engine/space-growth/',
    'topics/lsm/engine/stalls/',
    'topics/lsm/engine/write-costs/',
    'topics/nat/engine/call/',
    'topics/nat/engine/custom-network/',
    'topics/nat/engine/presets.ts',
    'topics/nat/engine/remedies/',
    'topics/paxos/engine/adversary/',
    'topics/raft/engine/etcd/',
    'topics/raft/engine/status/',
  ],
  /** Figures of tables and consoles draw none of these, and many others only machines. */
  machines: ['drawing/Hat.svelte', 'drawing/Machine.svelte'],
  shapes: ['Block', 'Door', 'Packet', 'Tile', 'Value'].map((name) => `drawing/${name}.svelte`),
} as const;

const isIn = (id: string, group: keyof typeof MODULES): boolean =>
  MODULES[group].some((start) => id.includes(`/src/${start}`));

/** Returns the chunk of a module in a topic's engines, which is the topic's ID; otherwise `null`. */
export const getTopicChunk = (id: string): string | null =>
  isIn(id, 'laterEngines') ? null : (/\/src\/topics\/([\w-]+)\/engine\//.exec(id)?.[1] ?? null);

/** Libraries that every figure needs. They are listed by name, so that a new one does not add to every page. */
const SHARED_LIBRARY = /\/node_modules\/(svelte|clsx|esm-env|xstate|pure-rand)\//;
/** Many figures need D3's arrays without its scales, which are four times as large. */
const ARRAY_LIBRARY = /\/node_modules\/(d3-array|internmap)\//;
const SCALE_LIBRARY = /\/node_modules\/d3-[\w-]+\//;

export const CHUNK_GROUPS: CodeSplittingGroup[] = [
  { name: 'page', test: (id) => id.includes('preload-helper') || isIn(id, 'page'), priority: 3 },
  { name: 'libraries', test: SHARED_LIBRARY, minShareCount: 10, priority: 2 },
  // In `page`, Valibot would delay the first paint, and few pages need it that early.
  { name: 'schemas', test: /\/node_modules\/valibot\//, priority: 2 },
  { name: 'arrays', test: ARRAY_LIBRARY, minShareCount: 10, priority: 2 },
  { name: 'scales', test: SCALE_LIBRARY, minShareCount: 10, priority: 2 },
  { name: 'rules', test: (id) => isIn(id, 'rules'), priority: 2 },
  { name: 'clipboard', test: (id) => isIn(id, 'clipboard'), priority: 2 },
  {
    name: 'figures',
    test: (id) => isIn(id, 'figures') && !isIn(id, 'optional'),
    minShareCount: 2,
    priority: 1,
  },
  { name: 'explore', test: (id) => isIn(id, 'explore') },
  { name: 'tables', test: (id) => isIn(id, 'tables') },
  { name: 'machines', test: (id) => isIn(id, 'machines') },
  { name: 'shapes', test: (id) => isIn(id, 'shapes') },
  { name: getTopicChunk, minShareCount: 3 },
];

/** Svelte defines its base class for custom elements on import, although no component here is one. */
export const UNUSED_SIDE_EFFECTS = [
  { test: /\/svelte\/.*\/custom-element\.js$/, sideEffects: false },
];
