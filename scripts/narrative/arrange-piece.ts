import { SourceError } from '#site/content/source-error.ts';
import { markPiecePassages } from './passages.ts';
import { labelTableCells } from './tables.ts';
import {
  createComponent,
  createDiv,
  createElement,
  getBoolean,
  getPlace,
  getText,
  listBlocks,
  setProperties,
  type TreeNode,
} from './tree.ts';

const isHeading = ({ tagName }: TreeNode): boolean => tagName === 'h2';
const isInPractice = (node: TreeNode): boolean =>
  isHeading(node) && getText(node) === 'In practice';

/** Wraps a figure in a `.dock` with its text, to the end of the section of its last passage. */
function dockFigure(figure: TreeNode, id: string, text: readonly TreeNode[]): TreeNode[] {
  const lastPassage = text.map((block) => markPiecePassages(block, id)).lastIndexOf(true);
  const nextSection = text.findIndex((block, index) => index > lastPassage && isHeading(block));
  const end = nextSection < 0 ? text.length : nextSection;
  return [createDiv({ className: ['dock'] }, [figure, ...text.slice(0, end)]), ...text.slice(end)];
}

/**
 * Puts the second figure between its heading and its text. A folded one shows only the heading,
 * which is the default if the piece has already ended.
 */
function arrangeSecond([tag, ...rest]: readonly TreeNode[], hasEnded: boolean): TreeNode[] {
  if (!tag) return [];
  const text = [...listBlocks(tag.children ?? []), ...rest];
  const heading = text[0] && isHeading(text[0]) ? text.shift() : undefined;
  const section = dockFigure({ ...tag, children: [] }, 'second', text);
  const isFolded = getBoolean(tag, 'isFolded') ?? (hasEnded && heading !== undefined);
  const start = heading && !isFolded ? heading : createDiv({});
  setProperties(start, { 'data-introduces': 'second' });
  if (!isFolded) return [start, ...section];
  if (!heading)
    throw new SourceError(getPlace(tag), 'Start a folded <SecondFigure> with a “## Heading”.');
  const label = createElement('b', {}, [{ type: 'text', value: 'Going further: ' }]);
  const summary = createElement('summary', {}, [label, heading]);
  return [createElement('details', { className: ['folded-figure'] }, [summary, start, ...section])];
}

/**
 * Gives a piece the structure of an article, from its figure to its check. The definition stays
 * above it. The nodes have the attributes that `expandPiece` adds.
 */
export function arrangePiece(root: TreeNode): TreeNode[] {
  const imports = root.children!.filter(({ type }) => type === 'mdxjsEsm');
  const blocks = listBlocks(root.children!);
  for (const block of blocks) labelTableCells(block);
  const first = blocks.findIndex(({ name }) => name === 'Figure');
  if (first < 0)
    throw new SourceError(
      getPlace(root),
      'Write <Figure /> between blank lines, after the definition.',
    );
  const second = blocks.findIndex(({ name }) => name === 'SecondFigure');
  const end = second < 0 ? blocks.length : second;
  const narrative = createDiv({ className: ['narrative', 'padded'] }, [
    ...dockFigure(blocks[first]!, 'piece', blocks.slice(first + 1, end)),
    ...arrangeSecond(blocks.slice(end), blocks.slice(0, end).some(isInPractice)),
    createComponent('PieceCheck'),
  ]);
  return [...imports, ...blocks.slice(0, first), narrative];
}
