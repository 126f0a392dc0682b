import { checkName, SourceError } from '#site/content/source-error.ts';
import { LOOKS } from './looks.ts';
import {
  getBoolean,
  getPlace,
  listDeclaredWords,
  listNodes,
  setDefaults,
  setProperties,
  type TreeNode,
} from './tree.ts';

/** Valid attributes, by the name of a component that a text can use without an import. */
type Components = Readonly<Record<string, readonly string[]>>;

const STORY = [
  'frame',
  'from',
  'prompt',
  'buttonLabel',
  'title',
  'still',
  'show',
  'formerScenarios',
];
const LAYOUT = ['keeps', 'controls', 'heights', 'hidesSolution', 'hasProofBadge'];
const TARGET = ['scenario', 'topic', 'figureId'];
const MARKS = ['at', 'keep', 'note'];
const SHARED: Components = {
  Point: ['frame', 'show', ...MARKS, ...TARGET],
  Term: ['definition', 'headword'],
};

export const ARTICLE_COMPONENTS: Components = {
  Figure: ['topic', 'scenario', 'figure', 'id', ...STORY, ...LAYOUT],
  ...SHARED,
  Predict: ['question', 'figureName', ...MARKS, ...TARGET],
  Fold: [],
  Piece: ['id'],
  Brief: ['you', 'goal', 'moves', 'flaw'],
  Looks: LOOKS,
  Word: ['look'],
};
export const PIECE_COMPONENTS: Components = {
  Figure: [...STORY, 'keepsControls'],
  SecondFigure: [...STORY, 'keepsControls', 'isFolded'],
  ...SHARED,
};

/** Attributes that are read before any JavaScript of the text runs. */
const LITERALS = ['id', 'figure', 'look', ...TARGET];

function checkAttributes(node: TreeNode, valid: readonly string[]): void {
  for (const { name = '{...}', value } of node.attributes ?? []) {
    checkName(getPlace(node), `attribute of <${node.name}>`, name, valid);
    if (LITERALS.includes(name) && typeof value !== 'string')
      throw new SourceError(getPlace(node), `Write the value in quotes, as in ${name}="name".`);
  }
}

const BOOLEANS = ['still', 'hidesSolution', 'hasProofBadge', 'keepsControls', 'isFolded'];

/** Turns `"false"` into `{false}`, because a component would take the string for true. */
function unquoteBooleans(node: TreeNode): void {
  node.attributes = (node.attributes ?? []).map((attribute) => {
    const { name = '', value } = attribute;
    if (!BOOLEANS.includes(name) || typeof value !== 'string') return attribute;
    const source = String(getBoolean(node, name));
    return { ...attribute, value: { type: 'mdxJsxAttributeValueExpression', value: source } };
  });
}

/** Checks the names of components and attributes. Components and links get their place, for errors. */
export function placeComponents(root: TreeNode, file: string, components: Components): void {
  const imported = listDeclaredWords(root);
  for (const node of listNodes(root)) {
    node.place = `${file}:${node.position?.start.line ?? 1}`;
    if (node.tagName === 'a') setProperties(node, { place: node.place });
    const [name] = /^[A-Z]\w*/.exec(node.name ?? '') ?? [];
    if (!name || name === 'Fragment') continue;
    if (imported.includes(name) && !(name in components)) continue;
    checkName(node.place, 'component', name, Object.keys(components));
    checkAttributes(node, components[name]!);
    unquoteBooleans(node);
    setDefaults(node, { place: node.place });
  }
}
