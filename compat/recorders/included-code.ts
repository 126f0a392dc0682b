import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readEmbedCode, tickMoments } from '../../e2e/support/host-page.ts';
import { FigureView } from '../../e2e/support/site.ts';
import { visitSite } from '../site-in-browser.ts';
import { CODE_ORIGIN } from './embed-codes.ts';

/** What the reveal.js code with “Include the figure” in `INCLUDED_CODE_FILE` shows. */
export interface RecordedIncludedCode {
  /** As `topic/scenario`. */
  readonly scenario: string;
  /** The first frame, and the frame after one press. */
  readonly stops: readonly { readonly frame: number; readonly caption: string }[];
}

export const INCLUDED_CODE_FILE = 'included-code.html.gz';
/** A scenario with one of the smallest Pages. */
const SCENARIO = 'plug/write-again';
const LABELS = ['failed', 'success'];

export const record = (checkout: string, folder: string): Promise<RecordedIncludedCode> =>
  visitSite(checkout, async (page, origin) => {
    // The code names its site inside compressed data, where the origin cannot be replaced later.
    await page.route(`${CODE_ORIGIN}/**`, async (route) => {
      const url = route.request().url().replace(CODE_ORIGIN, origin);
      await route.fulfill({ response: await route.fetch({ url }) });
    });
    const open = (frame: string): Promise<FigureView> =>
      FigureView.open(page, `${CODE_ORIGIN}/embed/${SCENARIO}/?f=${frame}`);
    const stops: RecordedIncludedCode['stops'][number][] = [];
    for (const frame of LABELS) {
      const shown = await open(frame);
      stops.push({ frame: await shown.getFrame(), caption: (await shown.caption.textContent())! });
    }
    const figure = await open(LABELS[0]!);
    await figure.press('Embed');
    await tickMoments(figure, ...LABELS);
    await figure.root.getByLabel('Include the figure').check();
    const code = await readEmbedCode(figure, 'reveal');
    writeFileSync(join(folder, INCLUDED_CODE_FILE), gzipSync(code, { level: 9 }));
    return { scenario: SCENARIO, stops };
  });
