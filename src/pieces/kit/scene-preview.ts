import { listParts, type Position, type Scene } from '#drawing/sequence/scene.ts';
import { findPreviewFrame, PREVIEW_NOTE, type Preview, type ShownRun } from './preview.ts';
import { NOTE, SceneBuilder } from './scene-builder.ts';

type Part = Scene[number];

/** A part is selected by its type, its own colour, and the height at which it starts. */
export type ScenePreview = Preview<Pick<Part, 'type' | 'colour'> & { readonly y: number }>;

function getStart(part: Part): Position {
  if (part.type === 'group') return getStart(part.parts[0]!);
  return 'from' in part ? part.from : part;
}

const getPlace = (part: Part): string => `${part.type} ${getStart(part).x} ${getStart(part).y}`;

function toDashed(part: Part, index: number): Part[] {
  const key = `preview ${index}`;
  switch (part.type) {
    case 'text':
      return [{ ...part, ...NOTE, key }];
    case 'area':
      return [{ ...part, key, kind: 'planned', colour: 'card', outline: 'edge' }];
    case 'line':
    case 'arrow':
      return [
        {
          hasHead: false,
          ...part,
          key,
          type: 'arrow',
          kind: 'planned',
          colour: 'soft',
          isBold: false,
        },
      ];
    default:
      return [];
  }
}

/** Returns a `layOut` for `SceneStage` that draws the current frame, with a preview if it is frame 0. */
export function addPreview<Frame>(
  run: ShownRun<Frame>,
  preview: ScenePreview,
  layOut: (scene: SceneBuilder, frame: Frame) => void,
): (scene: SceneBuilder) => void {
  return (scene) => {
    layOut(scene, run.frame);
    const later = findPreviewFrame(run, preview.steps);
    if (!later) return;
    const laterScene = new SceneBuilder(scene.isNarrow);
    layOut(laterScene, later);
    const layout = scene.isNarrow ? 'narrow' : 'wide';
    const places = new Set(listParts(scene.parts).map(getPlace));
    const added = listParts(laterScene.parts)
      .filter((part) => !places.has(getPlace(part)))
      .filter((part) => preview.includes({ ...part, y: getStart(part).y }, layout))
      .flatMap(toDashed);
    scene.parts.push(...added);
    if (added.length > 0) scene.label(preview.noteAt[layout], PREVIEW_NOTE, NOTE);
  };
}
