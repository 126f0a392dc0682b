import type { Locator, Page } from '@playwright/test';
import { findScenarioChange, listChanges } from '../../compat/changes.ts';
import type { RecordedScenario, RecordedScenarios } from '../../compat/recorders/scenarios.ts';
import { listDistinctRecords } from '../../compat/releases.ts';
import { serveHostPage } from './host-page.ts';
import { listFirstOfKinds, type ScenarioPage, scenarioPages } from './runs.ts';
import { expect, simulateReader, waitForHydration } from './site.ts';

type ReleasedEmbed = Pick<RecordedScenario, 'width' | 'height' | 'opening' | 'length'>;

const records = listDistinctRecords<RecordedScenarios>('176f4ba2', 'scenarios');

/** By `topic/scenario`. Of several releases the lowest height counts, since its codes are in use. */
export const releasedEmbeds = ((): ReadonlyMap<string, ReleasedEmbed> => {
  const embeds = new Map<string, ReleasedEmbed>();
  for (const [commit, scenarios] of records) {
    const corrections = listChanges(commit, 'heights');
    for (const [key, { width, height: stated, opening, length }] of Object.entries(scenarios)) {
      const height = corrections.findLast((heights) => key in heights)?.[key] ?? stated;
      embeds.set(key, {
        width,
        height: Math.min(height, embeds.get(key)?.height ?? height),
        opening: findScenarioChange(commit, key)?.opening ?? opening,
        length,
      });
    }
  }
  return embeds;
})();

/** Tests whether a release has given out embed codes of a scenario. */
export const isReleased = (topic: string, scenario: string): boolean =>
  releasedEmbeds.has(`${topic}/${scenario}`);

/** The first scenario that each release has of each kind of figure. */
export const releasedKinds: ReadonlySet<ScenarioPage> = new Set(
  records.flatMap(([, scenarios]) =>
    listFirstOfKinds(
      scenarioPages.filter(({ topic, scenario }) => `${topic.id}/${scenario.id}` in scenarios),
    ),
  ),
);

/** Overlap with the edge of the viewport that `keepBarInView` accepts too. */
const TOLERANCE_PX = 2;
const PARTS = { picture: '.stage .sheet', caption: ':scope > .caption', bar: '.transport' };

/** Describes each of picture, caption and bar that is missing, or not wholly inside the viewport. */
function listHiddenParts(figure: Locator, { length }: ReleasedEmbed): Promise<readonly string[]> {
  // A figure with one frame has no bar.
  const parts = Object.entries(PARTS).filter(([name]) => name !== 'bar' || length > 1);
  return figure.evaluate(
    async (root, [selectors, tolerance]) => {
      await document.fonts.ready;
      return selectors.flatMap(([name, selector]) => {
        const boxes = [...root.querySelectorAll(selector)]
          .filter((element) => element.checkVisibility({ visibilityProperty: true }))
          .map((element) => element.getBoundingClientRect())
          .filter(({ width, height }) => width > 0 && height > 0);
        if (boxes.length === 0) return [`the ${name} is not shown`];
        const overlaps = boxes.flatMap(({ top, left, bottom, right }) => [
          -top,
          -left,
          bottom - innerHeight,
          right - innerWidth,
        ]);
        const overlap = Math.round(Math.max(...overlaps));
        return overlap > tolerance ? [`the ${name} ends ${overlap} px outside`] : [];
      });
    },
    [parts, TOLERANCE_PX] as const,
  );
}

async function expectOpening(figure: Locator, { opening }: ReleasedEmbed): Promise<void> {
  await waitForHydration(figure);
  await expect(figure, 'the released opening frame').toHaveAttribute('data-frame', `${opening}`);
}

/** Expects the parts to be visible in an iframe, where a figure rearranges itself if it is too tall. */
async function expectVisibleInIframe(page: Page, embed: ReleasedEmbed): Promise<void> {
  const { width, height } = embed;
  const host = await page.context().newPage();
  try {
    await host.setViewportSize({ width, height });
    await host.goto(
      await serveHostPage(
        `<!doctype html><link rel="icon" href="data:,"><title>A host</title><body style="margin:0">
        <iframe src="${page.url()}" width="${width}" height="${height}" sandbox="allow-scripts"
          style="display:block;border:0"></iframe>`,
      ),
    );
    const figure = host.frameLocator('iframe').locator('section.figure');
    await expectOpening(figure, embed);
    await expect
      .poll(() => listHiddenParts(figure, embed), `parts outside ${width} × ${height} px`)
      .toEqual([]);
  } finally {
    await host.close();
  }
}

/**
 * Opens the embed page of a released scenario as its released code does: at the released size and
 * without parameters. Expects the released opening frame, and picture, caption and bar in view.
 * Leaves `page` on the embed page, with that viewport.
 */
export async function openReleasedEmbed(
  page: Page,
  topic: string,
  scenario: string,
): Promise<void> {
  const embed = releasedEmbeds.get(`${topic}/${scenario}`);
  if (!embed) throw new Error(`No release has the scenario ${topic}/${scenario}.`);
  await page.setViewportSize({ width: embed.width, height: embed.height });
  await page.goto(`/embed/${topic}/${scenario}/`);
  await simulateReader(page);
  const figure = page.locator('section.figure');
  await expectOpening(figure, embed);
  // A figure that fits has the same layout in an iframe, which saves a second load.
  if ((await listHiddenParts(figure, embed)).length > 0) await expectVisibleInIframe(page, embed);
}
