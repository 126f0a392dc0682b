import { range } from 'd3-array';
import type { Paint } from '#drawing/paints.ts';
import { anchor, beside, cell, columns, enclose, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  button,
  card,
  type Drawing,
  label,
  line,
  machine,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits, type Line, type Text } from '#drawing/sketch/text.ts';
import type { TreeAction, TreeState } from './engine.ts';
import { KEY_GAP, layOutTree, type TreeLayout } from './layout.ts';
import {
  buildTree,
  formatEntry,
  getDepth,
  isLeaf,
  KEY_COUNT,
  KEY_NAMES,
  listChildren,
  listKeys,
  listNodes,
  ROOT,
} from './tree.ts';

const HASH_DIGITS = 4;
/** Distance by which a key's button extends above and below the key. */
const TOUCH_MARGIN = 9;
/** Distance by which the button of a node extends towards its neighbours. */
const NODE_MARGIN = 1.6;

/** Shades the subtree below an equal node. */
function drawSkipped(tree: TreeLayout, node: number): Drawing {
  const top = inset(tree.getNode(node), -KEY_GAP / 2);
  const keys = inset(cell(tree.getSpan(node), tree.rowOfB), -1, -KEY_GAP);
  const { base } = rows(enclose(top, keys), { slope: 70, base: '1fr' });
  const count = listKeys(node).length;
  const corners = [
    anchor(top, 'top-left'),
    anchor(top, 'top-right'),
    anchor(base, 'top-right'),
    anchor(base, 'bottom-right'),
    anchor(base, 'bottom-left'),
    anchor(base, 'top-left'),
  ];
  const note = firstThatFits(`equal: skip ${count} keys`, `skip ${count}`, '');
  return [shade(corners, { paint: 'good' }), count > 1 && label(cell(keys, tree.transit), note)];
}

function drawEdges({ getNode, keys, rowOfA }: TreeLayout, state: TreeState, node: number): Drawing {
  if (isLeaf(node, state.config.keysPerLeaf))
    return listKeys(node).map((key) =>
      line(getNode(node), anchor(cell(keys[key]!, rowOfA), 'top'), { paint: 'soft' }),
    );
  return listChildren(node).map((child) =>
    line(getNode(node), getNode(child), {
      paint: state.unequal.includes(child) ? 'bad' : 'soft',
      isBold: state.compared.includes(child),
    }),
  );
}

function drawNodes({ getNode }: TreeLayout, state: TreeState, previous: TreeState): Drawing {
  const { config, compared, unequal, atA, atB } = state;
  const trees = [atA, atB].map((versions) => buildTree(versions, config.keysPerLeaf));
  const hasChanged = (key: number): boolean =>
    atA[key] !== previous.atA[key] || atB[key] !== previous.atB[key];

  function getText(node: number): Text {
    if (config.isGame) return compared.includes(node) ? '' : '?';
    const hashes = trees.map((tree) => tree[node]!.slice(0, HASH_DIGITS));
    return firstThatFits([`A ${hashes[0]}`, `B ${hashes[1]}`], hashes, hashes.join(' '));
  }

  function getPaint(node: number): Paint {
    if (compared.includes(node)) return unequal.includes(node) ? 'bad' : 'good';
    if (config.isGame) return 'plain';
    return listKeys(node).some(hasChanged) ? 'active' : 'soft';
  }

  return listNodes(config.keysPerLeaf).map((node) => {
    const [box, paint, isBold] = [getNode(node), getPaint(node), compared.includes(node)];
    return [
      card(box, getText(node), { paint, isMono: true, isBold, isDashed: paint === 'soft' }),
      config.isGame && button<TreeAction>(inset(box, -NODE_MARGIN, 0), { type: 'open', node }),
    ];
  });
}

function drawResult(canvas: Canvas, tree: TreeLayout, state: TreeState, node: number): Drawing {
  const box = canvas.turnBox(tree.getNode(node));
  const isTight = canvas.isNarrow && listKeys(node).length > 2;
  const edge = isTight ? anchor(box, 'top', KEY_GAP) : anchor(box, 'top-right', 1);
  return badge(
    state.config.isGame ? box : edge,
    state.unequal.includes(node) ? 'unequal' : 'equal',
    {
      id: `result ${node}`,
      from: node === ROOT ? undefined : `result ${node >> 1}`,
    },
  );
}

function drawKey(tree: TreeLayout, state: TreeState, previous: TreeState, key: number): Drawing {
  const { atA, atB, phase, repair } = state;
  const column = tree.keys[key]!;
  const [boxOfA, boxOfB] = [cell(column, tree.rowOfA), cell(column, tree.rowOfB)];
  if (state.config.isGame) {
    const paint = state.suspects.includes(key) ? 'active' : 'data';
    return [boxOfA, boxOfB].map((box) => card(box, KEY_NAMES[key]!, { paint }));
  }
  const [id, entry, isStale] = [`key ${key}`, formatEntry(atA, key), atA[key] !== atB[key]];
  const isCopied = phase !== 'equal' && repair?.keys.includes(key);
  const copy =
    phase === 'sent' ? beside(boxOfA, 'bottom', [boxOfA.width, boxOfA.height], 2) : boxOfB;
  return [
    card(boxOfA, entry, { id, paint: atA[key] === previous.atA[key] ? 'data' : 'active' }),
    button<TreeAction>(inset(boxOfA, -KEY_GAP / 2, -TOUCH_MARGIN), { type: 'write', key }),
    !(isCopied && copy === boxOfB) &&
      card(boxOfB, formatEntry(atB, key), { paint: isStale ? 'bad' : 'data', isBold: isStale }),
    isCopied && [
      arrow(boxOfA, boxOfB, { paint: 'active', isBold: true }),
      card(copy, entry, { id: `copy ${key}`, from: id, paint: 'active' }),
    ],
  ];
}

function getVerdict({ compared, unequal }: TreeState): Line {
  if (compared.length === 0) return bold('Do A and B have the same data?');
  return unequal.includes(ROOT)
    ? bold('The roots differ, so some key differs.', 'bad')
    : bold('The roots are equal, so all keys are.', 'good');
}

function drawHeadings(canvas: Canvas, state: TreeState): Drawing {
  const { heading } = rows(canvas, { heading: 38 });
  const { verdict } = columns(heading, { rest: '1fr', verdict: 270 });
  const title =
    canvas.isNarrow && state.compared.length === 0
      ? getVerdict(state)
      : bold('Both replicas build this tree.');
  const note =
    canvas.isNarrow && !state.config.isGame
      ? 'Each node shows A’s hash, then B’s.'
      : 'A parent is the hash of its two children.';
  return [
    label(heading, [title, { text: note, paint: 'soft' }], { anchor: 'start' }),
    !canvas.isNarrow && label(verdict, getVerdict(state), { anchor: 'start' }),
  ];
}

/** Draws both replicas' trees as one, with their keys. */
export function drawTree(canvas: Canvas, state: TreeState, previous: TreeState): Drawing {
  const { config, compared, unequal } = state;
  const tree = layOutTree(canvas, config.keysPerLeaf);
  const equal = compared.filter((node) => !unequal.includes(node));
  const outermost = equal.filter(
    (node) => !range(1, getDepth(KEY_COUNT) + 1).some((up) => equal.includes(node >> up)),
  );
  return [
    canvas.turn([
      outermost.map((node) => drawSkipped(tree, node)),
      listNodes(config.keysPerLeaf).map((node) => drawEdges(tree, state, node)),
      machine(cell(tree.names, tree.rowOfA), 'A', { paint: 'a' }),
      machine(cell(tree.names, tree.rowOfB), 'B', { paint: 'b' }),
      drawNodes(tree, state, previous),
      range(KEY_COUNT).map((key) => drawKey(tree, state, previous, key)),
    ]),
    compared.map((node) => drawResult(canvas, tree, state, node)),
    drawHeadings(canvas, state),
  ];
}
