import { SourceError } from '#site/content/source-error.ts';
import {
  getAttribute,
  getPlace,
  getText,
  listNodes,
  setProperties,
  type TreeNode,
} from './tree.ts';

const quote = (node: TreeNode): string => `“${getText(node).trim().slice(0, 60)}…”`;

/**
 * Marks each paragraph and list item with a `<Point>` as a passage, with the frame that it
 * describes. Throws if one has several, or if a `<Point>` is anywhere else.
 */
export function markPassages(node: TreeNode): void {
  const points = listNodes(node).filter(({ name }) => name === 'Point');
  const [point] = points;
  if (!point) return;
  if (node === point || node.name === 'Predict')
    throw new SourceError(
      getPlace(point),
      `The <Point> ${quote(point)} has to be in a paragraph or list item.`,
    );
  if (node.tagName !== 'p' && node.tagName !== 'li') {
    for (const child of node.children ?? []) markPassages(child);
    return;
  }
  if (points.length > 1)
    throw new SourceError(
      getPlace(points[1]!),
      `The passage ${quote(node)} has ${points.length} <Point>s. Give each its own paragraph.`,
    );
  markPassage(node, point);
}

/**
 * Marks the passages of one figure of a piece, and returns whether it found any. A passage may have
 * several pointers, of which the first gives it its frame.
 */
export function markPiecePassages(node: TreeNode, figureId: string): boolean {
  const point = listNodes(node).find((each) => getAttribute(each, 'figureId') === figureId);
  if (!point) return false;
  if (node.tagName !== 'p' && node.tagName !== 'li')
    return (node.children ?? []).map((child) => markPiecePassages(child, figureId)).includes(true);
  markPassage(node, point);
  return true;
}

function markPassage(node: TreeNode, point: TreeNode): void {
  setProperties(node, {
    className: ['passage'],
    'data-figure': getAttribute(point, 'figureId'),
    'data-scenario': getAttribute(point, 'scenario'),
    'data-frame': String(getAttribute(point, 'frame')),
  });
}
