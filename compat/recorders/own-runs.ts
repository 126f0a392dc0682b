import { importFile } from '#core/testing/import-file.ts';
import { showLink } from '../../e2e/support/embed-panel.ts';
import { expect, FigureView } from '../../e2e/support/site.ts';
import { projectFrame } from '../facts/index.ts';
import type { Facts } from '../facts/projection.ts';
import { CUSTOM_RUNS, NAMED_RUNS, type OwnInput } from '../own-input.ts';
import type { Item } from '../records.ts';
import { visitSite } from '../site-in-browser.ts';

/** The copied link to the end of a run that a reader has made from their own input. */
export interface RecordedOwnRun extends Pick<OwnInput, 'figure' | 'names'> {
  /** As `topic/scenario`. */
  readonly scenario: string;
  /** Path, query and fragment. */
  readonly address: string;
  readonly frame: number;
  readonly shows: Facts;
}

const COMPUTING_TIMEOUT = { timeout: 60_000 };

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, path);
  return {
    ...(await load<typeof import('#catalog/topics.ts')>('src/catalog/topics.ts')),
    ...(await load<typeof import('#core/engine.ts')>('src/core/engine.ts')),
    ...(await load<typeof import('#core/link.ts')>('src/core/link.ts')),
    ...(await load<typeof import('#core/timeline.ts')>('src/core/timeline.ts')),
  };
}

async function copyLinkToEnd(figure: FigureView): Promise<URL> {
  const field = figure.root.getByLabel(/^A link to frame/);
  // The link has the parameter `a` once the figure has computed the reader's run.
  await expect(async () => {
    if (!(await figure.root.locator('.share').isVisible())) await figure.press('Embed');
    await showLink(figure);
    await expect(field).toHaveValue(/[?&]a=/);
  }).toPass(COMPUTING_TIMEOUT);
  await figure.root.press('End');
  return new URL(await field.inputValue());
}

export async function record(checkout: string): Promise<readonly Item<RecordedOwnRun>[]> {
  const code = await loadModules(checkout);
  return visitSite(checkout, async (page, origin) => {
    const runs: Record<string, RecordedOwnRun> = {};
    for (const [name, input] of Object.entries({ ...NAMED_RUNS, ...CUSTOM_RUNS })) {
      const { topic, figure, names } = input;
      const view = await FigureView.open(page, input.page, figure);
      await input.enter(view);
      const { href, pathname, searchParams } = await copyLinkToEnd(view);
      const id = searchParams.get('scenario') ?? pathname.split('/')[3];
      const { scenarios } = code.topics.find((each) => each.id === topic)!;
      const scenario = await code.loadConfig(scenarios.find((each) => each.id === id)!);
      const { timeline, branch, frame, notice } = await code.openLink(scenario, searchParams);
      if (notice) throw new Error(`${href} does not open ${name}.`);
      runs[name] = {
        scenario: `${topic}/${id}`,
        address: href.slice(origin.length),
        figure,
        names,
        frame,
        shows: projectFrame(topic, scenario, code.getBranch(timeline, branch).frames[frame]!),
      };
    }
    return Object.entries(runs);
  });
}
