import { describe, expect, test } from 'vitest';
import { OWNERS } from './plan.ts';
import { createPattern, type Project, type Selection, selectByChanges } from './selection.ts';
import { readSources } from './working-tree.ts';

describe('in a small project', () => {
  const project: Project = {
    owners: [
      {
        id: 'nat',
        kind: 'topic',
        prefixes: ['src/topics/nat/', 'content/nat.mdx', 'e2e/topics/nat/'],
      },
      ...['ring', 'ring-buffer', 'queue'].map((id) => ({
        id,
        kind: 'piece' as const,
        prefixes: [`src/pieces/load/${id}/`],
      })),
    ],
    sources: new Map(
      Object.entries({
        'src/player/Figure.svelte': "import Legend from '#drawing/Legend.svelte';",
        'src/drawing/Chart.svelte': "import { scale } from './scale.ts';",
        'src/topics/nat/client.ts': "new Worker(new URL('./worker.ts', import.meta.url))",
        'src/topics/nat/worker.ts': "import '#pieces/kit/hash.ts';",
        'src/pieces/load/ring/Picture.svelte': "import Chart from '#drawing/Chart.svelte';",
        'src/pieces/load/queue/model.ts': "const ports = import('#topics/nat/ports.ts');",
        'src/catalog/all.ts': "import '#pieces/load/ring/Picture.svelte';",
        'src/pages/index.astro': "import '#catalog/all.ts'; import '#pieces/load/queue/game.ts';",
        'e2e/built/links.spec.ts': '',
        'e2e/player/film.spec.ts': "open('/embed/pieces/ring/'); import '../support/video.ts';",
        'e2e/player/keys.spec.ts': '',
        'e2e/site/list.spec.ts': "import { pieces } from '#catalog/pieces.ts';",
        'e2e/topics/nat/figures.spec.ts': '',
      }),
    ),
  };
  const select = (...paths: string[]) => selectByChanges(project, paths) as Selection;
  const NOTHING = { ownerIds: [], specs: [], untaggedSpecs: [] };
  const GENERAL_SPECS = [...project.sources.keys()].filter((path) => /^e2e\/(?!topics)/.test(path));

  test('a piece selects itself, and the specs that list or name it', () => {
    expect(select('src/pieces/load/ring/Picture.svelte')).toEqual({
      ownerIds: ['ring'],
      specs: [],
      untaggedSpecs: [
        'e2e/built/links.spec.ts',
        'e2e/player/film.spec.ts',
        'e2e/site/list.spec.ts',
      ],
    });
  });

  test('an article selects its topic, and all untagged tests', () => {
    expect(select('content/nat.mdx')).toEqual({
      ownerIds: ['nat'],
      specs: ['e2e/topics/nat/figures.spec.ts'],
      untaggedSpecs: GENERAL_SPECS,
    });
  });

  test.each([
    ['src/drawing/scale.ts', ['ring']],
    ['src/topics/nat/ports.ts', ['nat', 'queue']],
    ['src/pieces/kit/hash.ts', ['nat']],
  ])('%s selects what imports it', (path, ownerIds) => {
    expect(select(path)).toMatchObject({ ownerIds });
  });

  test('a piece that a page of the site imports selects all untagged tests', () => {
    expect(select('src/pieces/load/queue/game.ts').untaggedSpecs).toEqual(GENERAL_SPECS);
  });

  test.each(['e2e/player/film.spec.ts', 'e2e/support/video.ts'])('%s selects one spec', (path) => {
    expect(select(path)).toEqual({ ...NOTHING, specs: ['e2e/player/film.spec.ts'] });
  });

  test.each([
    'src/player/Figure.svelte',
    'src/drawing/Legend.svelte',
    'src/catalog/all.ts',
    'src/core/deleted.ts',
    'src/pieces/load/deleted/piece.ts',
    'compat/stored/addresses.jsonl',
    'examples/slides/slidev/slides.md',
    'public/fonts/new.woff2',
    'package-lock.json',
  ])('%s selects everything', (path) => {
    expect(select('content/nat.mdx', path)).toEqual({ sharedFile: path });
  });

  test('documents and unit tests select nothing', () => {
    const paths = ['README.md', 'docs/call.gif', 'src/topics/nat/README.md', 'src/core/a.test.ts'];
    expect(select(...paths)).toEqual(NOTHING);
    expect(createPattern(NOTHING)).toBeNull();
  });

  test.each([
    ['e2e/player/kinds.spec.ts steps @ring', true],
    ['e2e/player/kinds.spec.ts steps @ring-buffer', false],
    ['e2e/site/list.spec.ts lists all', true],
    ['e2e/site/list.spec.ts shows a page @queue', false],
    ['e2e/player/keys.spec.ts steps a ring', false],
  ])('the pattern for one piece decides on %s', (title, isSelected) => {
    const pattern = createPattern(select('src/pieces/load/ring/piece.ts'));
    expect(new RegExp(pattern!).test(`chromium ${title}`)).toBe(isSelected);
  });
});

test('in this project, an engine of a topic selects the piece that imports it', (context) => {
  const sources = readSources('.');
  context.skip(sources.size === 0, 'This is not a Git checkout.');
  const select = (path: string) =>
    selectByChanges({ sources, owners: OWNERS }, [path]) as Selection;
  expect(select('src/topics/once/engine/lock.ts').ownerIds).toEqual(['fencing-tokens', 'once']);
  // The home page draws a stage too.
  const stage = 'src/drawing/Stage.svelte';
  expect(select(stage)).toEqual({ sharedFile: stage });
});
