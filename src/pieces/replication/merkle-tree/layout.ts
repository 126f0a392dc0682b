import {
  type Box,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { getDepth, isLeaf, KEY_COUNT, listKeys } from './tree.ts';

export const KEY_GAP = 4;

/** Boxes of a tree with its root at the top. A phone turns them, so that the root is at the left. */
export interface TreeLayout {
  /** Column of the replicas' names, and column of each key. */
  readonly names: Box;
  readonly keys: readonly Box[];
  /** Rows of the replicas' keys, and the row between them. */
  readonly rowOfA: Box;
  readonly transit: Box;
  readonly rowOfB: Box;
  /** Returns the column of all keys below a node. */
  getSpan(node: number): Box;
  getNode(node: number): Box;
}

export function layOutTree(canvas: Canvas, keysPerLeaf: number): TreeLayout {
  const { pick, turnBox } = canvas;
  const nodeSize: Size = [pick(64, 39), 38];
  const leafSize: Size = keysPerLeaf === 1 ? pick([38, 38], [21, 76]) : nodeSize;
  const keyHeight = pick(26, 32);
  const area = inset(turnBox(canvas), KEY_GAP / 2, pick(9, 2));
  const { names, allKeys } = columns(area, { names: pick(32, 38), allKeys: '1fr' }, KEY_GAP);
  const { tree, rowOfA, transit, rowOfB } = rows(area, {
    tree: '1fr',
    stems: keysPerLeaf === 1 ? pick(24, 8) : 24,
    rowOfA: keyHeight,
    transit: pick(46, 40),
    rowOfB: keyHeight,
  });
  const { parents, leaves } = rows(tree, { parents: '1fr', leaves: leafSize[1] });
  const levels = [...rows(parents, getDepth(KEY_COUNT / keysPerLeaf)), leaves];
  const keys = columns(allKeys, KEY_COUNT, KEY_GAP);

  const getSpan = (node: number): Box => enclose(...listKeys(node).map((key) => keys[key]!));
  function getNode(node: number): Box {
    const size = isLeaf(node, keysPerLeaf) ? leafSize : nodeSize;
    return inside(cell(getSpan(node), levels[getDepth(node)]!), 'top', size);
  }
  return { names, keys, rowOfA, transit, rowOfB, getSpan, getNode };
}
