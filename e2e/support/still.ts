import sharp from 'sharp';
import { readEmbedCode } from './host-page.ts';
import { expect, type FigureView } from './site.ts';

/** Largest share of a thumbnail's pixels that may differ, as by line numbers or smoothing. */
const MAX_DIFFERENT_SHARE = 0.03;

/** Returns the first picture of an embed code. */
export const decodePicture = (code: string): Buffer =>
  Buffer.from(/base64,([^")]+)/.exec(code)![1]!, 'base64');

/** Styles that give the picture the whole width, as in a still, and take a still's legend away. */
const STAGE_ALONE = `.side, .still-frame .legend { display: none !important }
  .stage { grid-column: 1 / -1 !important; padding-block: 18px !important }`;

async function captureThumbnail(figure: FigureView): Promise<Buffer> {
  return toTrimmedThumbnail(await figure.root.locator('.stage').screenshot());
}

const toTrimmedThumbnail = async (image: Buffer): Promise<Buffer> =>
  sharp(await sharp(image).trim({ threshold: 42 }).toBuffer())
    .resize(60, 24, { fit: 'fill' })
    .greyscale()
    .raw()
    .toBuffer();

/** Expects the still in the embed code to be the picture on the screen. `path` is the frame's URL. */
export async function expectStillLikeScreen(figure: FigureView, path: string): Promise<void> {
  await figure.page.addStyleTag({ content: STAGE_ALONE });
  const screen = await captureThumbnail(figure);
  await figure.press('Embed');
  const still = await toTrimmedThumbnail(decodePicture(await readEmbedCode(figure, 'element')));
  const compare = (shown: Buffer) =>
    shown.filter((value, i) => Math.abs(value - still[i]!) > 30).length / still.length;
  if (compare(screen) < MAX_DIFFERENT_SHARE) return;
  // A still has no buttons, except for those that show a setting.
  await figure.page.goto(`${path}&controls=none`);
  await figure.waitUntilReady();
  await figure.page.addStyleTag({ content: STAGE_ALONE });
  expect(compare(await captureThumbnail(figure)), 'still').toBeLessThan(MAX_DIFFERENT_SHARE);
}
