import { importFile } from '#core/testing/import-file.ts';
import { parseLinkedFigures, readPages } from '../built-site.ts';
import type { Item } from '../records.ts';

/** The ID of a figure, and a scenario that a link can open in it. The key is the page's path. */
export interface FigureScenario {
  readonly figure: string;
  readonly scenario: string;
}

export async function record(checkout: string): Promise<readonly Item<FigureScenario>[]> {
  const { topics } = await importFile<typeof import('#catalog/topics.ts')>(
    checkout,
    'src/catalog/topics.ts',
  );
  return readPages(checkout).flatMap(({ path, html }) =>
    parseLinkedFigures(html).flatMap((mount) =>
      topics
        .find(({ id }) => id === mount.topic)!
        .scenarios.filter(({ figures }) => figures.includes(mount.figure))
        .map(({ id }) => [path, { figure: mount.id, scenario: id }] as const),
    ),
  );
}
