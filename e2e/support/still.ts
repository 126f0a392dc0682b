import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { downloadFile } from './downloads.ts';
import { chooseDestination } from './embed-panel.ts';
import { restorePainting } from './painting.ts';
import { expect, type FigureView } from './site.ts';

/** Largest share of a thumbnail's pixels that may differ, as by line numbers or smoothing. */
const MAX_DIFFERENT_SHARE = 0.03;

/** Styles that give the picture the whole width, as in a still, and take a still's legend away. */
const STAGE_ALONE = `.side, .still-frame .legend { display: none !important }
  .stage { grid-column: 1 / -1 !important; padding-block: 18px !important }`;

/** Contrasts at which the margins are trimmed. Compression can take a faint edge below either. */
const TRIM_THRESHOLDS = [42, 10];

/** Width to which images are reduced before they are trimmed, in pixels. */
const REDUCED_WIDTH = 480;

/** This is a separate pass, because sharp trims before it resizes. */
const reduce = (image: Buffer): Promise<Buffer> =>
  sharp(image).resize(REDUCED_WIDTH).png({ compressionLevel: 0 }).toBuffer();

const toTrimmedThumbnail = (image: Buffer, threshold: number): Promise<Buffer> =>
  sharp(image).trim({ threshold }).resize(60, 24, { fit: 'fill' }).greyscale().raw().toBuffer();

/**
 * Returns the share of pixels in which the thumbnails of two images differ. Trimming is slow, so the
 * next threshold is tried only while the share is too high.
 */
async function measureDifference(first: Buffer, second: Buffer): Promise<number> {
  let least = 1;
  for (const threshold of TRIM_THRESHOLDS) {
    const a = await toTrimmedThumbnail(first, threshold);
    const b = await toTrimmedThumbnail(second, threshold);
    least = Math.min(least, a.filter((value, i) => Math.abs(value - b[i]!) > 30).length / a.length);
    if (least < MAX_DIFFERENT_SHARE) break;
  }
  return least;
}

/** Cuts off a title of one line, and the band with the caption. */
async function removeWords(png: Buffer): Promise<Buffer> {
  const { data, info } = await sharp(png).greyscale().raw().toBuffer({ resolveWithObject: true });
  const { width, height } = info;
  const rows = Array.from({ length: height }, (_, y) => data.subarray(y * width, (y + 1) * width));
  const isGround = (value: number) => Math.abs(value - data[0]!) < 8;
  const title = rows.findIndex((row) => !row.every(isGround));
  const top = rows.findIndex((row, y) => y > title && row.every(isGround));
  const bottom = rows.findLastIndex((row) => isGround(row[0]!));
  const picture = { left: 0, top, width, height: bottom - top };
  return sharp(png).extract(picture).png({ compressionLevel: 0 }).toBuffer();
}

async function captureStage(figure: FigureView): Promise<Buffer> {
  await restorePainting(figure.page);
  await figure.page.addStyleTag({ content: STAGE_ALONE });
  return figure.root.locator('.stage').screenshot();
}

/** Expects the Embed panel's picture to be the picture on the screen. `path` is the frame's URL. */
export async function expectStillLikeScreen(figure: FigureView, path: string): Promise<void> {
  const screen = await captureStage(figure);
  await figure.press('Embed');
  await chooseDestination(figure, 'A file');
  await figure.root.getByLabel('Title', { exact: true }).fill('Title');
  const still = await removeWords(readFileSync(await downloadFile(figure, 'PNG')));
  const reducedStill = await reduce(still);
  const isLikeStill = async (image: Buffer) =>
    (await measureDifference(await reduce(image), reducedStill)) < MAX_DIFFERENT_SHARE;
  if (await isLikeStill(screen)) return;
  // A still has no buttons, except for those that show a setting.
  await figure.page.goto(`${path}&controls=none`);
  await expect(figure.root).toHaveAttribute('data-ready', 'true');
  const withoutButtons = await captureStage(figure);
  if (await isLikeStill(withoutButtons)) return;
  // Reduction can fade a thin line at the edge, which is then trimmed from only one image.
  const differences = await Promise.all(
    [screen, withoutButtons].map((image) => measureDifference(image, still)),
  );
  expect(Math.min(...differences), 'still').toBeLessThan(MAX_DIFFERENT_SHARE);
}
