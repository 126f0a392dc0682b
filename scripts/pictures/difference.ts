import sharp from 'sharp';

export type Change = 'unchanged' | 'changed' | 'new' | 'removed';

/** Difference of a colour channel, out of 255, that rounding in the rasterizer can cause. */
const TOLERANCE = 2;

const decode = (png: Buffer) =>
  sharp(png).removeAlpha().raw().toBuffer({ resolveWithObject: true });

/** Compares two PNGs. `null` stands for a figure that a side lacks. */
export async function findChange(before: Buffer | null, after: Buffer | null): Promise<Change> {
  if (!before) return 'new';
  if (!after) return 'removed';
  if (before.equals(after)) return 'unchanged';
  const [a, b] = await Promise.all([decode(before), decode(after)]);
  if (a.info.width !== b.info.width || a.info.height !== b.info.height) return 'changed';
  const differs = a.data.some((value, i) => Math.abs(value - b.data[i]!) > TOLERANCE);
  return differs ? 'changed' : 'unchanged';
}
