import { definePiece } from '../../kit/piece.ts';
import { type OverlayAction, overlayEngine } from './engine.ts';
import listing from './listing.ts';
import { isBuilt, type OverlayState } from './model.ts';

const BUILD = { type: 'build' } as const;
const USE = {
  found: [{ type: 'start' }, { type: 'read', container: 0, file: 0 }],
  missing: [{ type: 'read', container: 0, file: 1 }],
  copied: [{ type: 'append', container: 0, file: 0 }],
  original: [
    { type: 'read', container: 0, file: 0 },
    { type: 'start' },
    { type: 'read', container: 1, file: 0 },
  ],
  end: [{ type: 'delete', container: 1, file: 0 }],
} as const;

function branchCourse(state: OverlayState): OverlayAction | null {
  const [first, second] = state.containers;
  if (!isBuilt(state)) return BUILD;
  if (first?.[0] === null) return USE.copied[0];
  if (!second) return { type: 'start' };
  return second[0] === 'whiteout' ? null : USE.end[0];
}
const PHASES = { build: 0, read: 'found', change: 'copied' };

export default definePiece({
  ...listing,
  figureTitle: 'Layers of an image',
  engine: overlayEngine,
  runs: {
    overlayfs: {
      title: 'Delete in a later layer',
      config: { deletesIn: 'later' },
      script: { built: [BUILD, BUILD, BUILD], ...USE },
      branchCourse,
      phases: PHASES,
      poster: 'copied',
      isNarrated: true,
      opening: {
        from: 'found',
        prompt:
          'Container 1 reads a 30 MB file from a read-only layer. What happens if it appends one byte?',
        buttonLabel: 'Change the file',
      },
    },
    'overlayfs-same-layer': {
      title: 'Delete in the same layer',
      summary: 'A file that one instruction adds and deletes never enters the image.',
      config: { deletesIn: 'same' },
      script: { built: [BUILD, BUILD], ...USE },
      branchCourse,
      phases: PHASES,
      poster: 'built',
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'OverlayFS in Linux',
    result:
      'Both presets were run on overlay mounts. Every layer had the same files, sizes and whiteouts, and every read returned the same number of bytes.',
    limits:
      'Our script stacked the layers; Docker was not run. Sizes are uncompressed, and the figure leaves out directories and the base image.',
  },
});
