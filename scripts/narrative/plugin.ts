import type { satteri } from '@astrojs/markdown-satteri';
import { arrangeNarrative } from './arrange.ts';
import { ARTICLE_COMPONENTS, PIECE_COMPONENTS, placeComponents } from './components.ts';
import { expandArticle, expandPiece } from './short-forms.ts';
import type { TreeNode } from './tree.ts';

type PluginEntry = NonNullable<NonNullable<Parameters<typeof satteri>[0]>['hastPlugins']>[number];

/** Copies a node of the compiler, whose own nodes are read-only views. */
const copyTree = (node: unknown): TreeNode => JSON.parse(JSON.stringify(node));

const ARTICLE_OR_PIECE = /(?<=\/)(?:content\/[^/]+|src\/pieces\/[^/]+\/([^/]+)\/page)\.mdx$/;

function transformArticle(root: TreeNode, file: string): TreeNode[] {
  placeComponents(root, file, ARTICLE_COMPONENTS);
  expandArticle(root);
  return arrangeNarrative(root.children!);
}

function transformPiece(root: TreeNode, file: string, piece: string): TreeNode[] {
  placeComponents(root, file, PIECE_COMPONENTS);
  expandPiece(root, piece);
  return root.children!;
}

/** Plugin of the MDX compiler that completes short tags, and gives each article its structure. */
export const narrativePlugin: PluginEntry = ({ fileURL }) => {
  const [file, piece] = ARTICLE_OR_PIECE.exec(fileURL?.pathname ?? '') ?? [];
  if (!file) return false;
  return {
    name: 'narrative',
    options: { position: true },
    before(root, context) {
      const tree = copyTree(root);
      const children = piece ? transformPiece(tree, file, piece) : transformArticle(tree, file);
      context.replaceNode(root, { type: 'root', children } as never);
    },
  };
};
