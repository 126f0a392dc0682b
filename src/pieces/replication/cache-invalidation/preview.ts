import type { ScenePreview } from '../../kit/scene-preview.ts';

/** The messages of a miss, a hit and an update, without the contents of the cache. */
export const PREVIEW: ScenePreview = {
  steps: 6,
  includes: ({ type, colour }) => type !== 'area' && (colour === 'a-ink' || colour === 'b-ink'),
  noteAt: { wide: [25, 357], narrow: [36, 340] },
};
