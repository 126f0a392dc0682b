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
  Figure: ['topic', 'scenario', 'run', 'figure', 'id', ...STORY, ...LAYOUT],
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
const LITERALS = ['id', 'figure', 'run', 'look', ...LOOKS, ...TARGET];

const BOOLEANS = ['still', 'hidesSolution', 'hasProofBadge', 'keepsControls', 'isFolded'];
const FRAMES = ['frame', 'from'];
/** An example of each attribute that takes an object. All others take a text. */
const OBJECTS: Readonly<Record<string, string>> = {
  heights: '{{ wide: 563 }}',
  formerScenarios: "{{ opening: 'store' }}",
};
/** Start of an expression that is certainly no text. */
const NO_TEXT = /^(?:[-\d[{]|(?:true|false|null|undefined)$)/;

/** Returns an example of an attribute's value, if the given value has the wrong type. */
function findTypeError(name: string, value: unknown): string | undefined {
  if (BOOLEANS.includes(name)) return undefined;
  const isQuoted = typeof value === 'string';
  // An attribute without a value is true.
  const source: string = Object(value).value?.trim() ?? 'true';
  if (name in OBJECTS)
    return isQuoted || (/^[^{]/.test(source) && NO_TEXT.test(source)) ? OBJECTS[name] : undefined;
  if (isQuoted || (FRAMES.includes(name) && /^[-\d]/.test(source))) return undefined;
  return LITERALS.includes(name) || NO_TEXT.test(source) ? '"name"' : undefined;
}

function checkAttributes(node: TreeNode, valid: readonly string[]): void {
  for (const { name = '{...}', value } of node.attributes ?? []) {
    checkName(getPlace(node), `attribute of <${node.name}>`, name, valid);
    const example = findTypeError(name, value);
    if (!example) continue;
    const form = name in OBJECTS ? 'as an object' : 'in quotes';
    throw new SourceError(getPlace(node), `Write the value ${form}, as in ${name}=${example}.`);
  }
}

/** Components that enclose a text. */
const ENCLOSING = ['Point', 'Term', 'Predict', 'Word'];

/** Turns `"false"` into `{false}`, because a component would take the string for true. */
function unquoteBooleans(node: TreeNode): void {
  node.attributes = (node.attributes ?? []).map((attribute) => {
    const { name = '', value } = attribute;
    if (!BOOLEANS.includes(name) || typeof value !== 'string') return attribute;
    const source = String(getBoolean(node, name));
    return { ...attribute, value: { type: 'mdxJsxAttributeValueExpression', value: source } };
  });
}

/** Turns a pointer's `frame={16}` into `frame="16"`, because its passage needs the value at once. */
function quoteFrame(node: TreeNode): void {
  node.attributes = node.attributes!.map((attribute) => {
    if (attribute.name !== 'frame' || typeof attribute.value === 'string') return attribute;
    const source = Object(attribute.value).value?.trim() ?? '';
    if (/^-?[\d.]+$/.test(source)) return { ...attribute, value: source };
    throw new SourceError(
      getPlace(node),
      'Write a label as frame="name", or a number as frame={3}.',
    );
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
    if (ENCLOSING.includes(name) && !node.children?.length)
      throw new SourceError(node.place, `Put a text between <${name}> and </${name}>.`);
    unquoteBooleans(node);
    if (name === 'Point') quoteFrame(node);
    setDefaults(node, { place: node.place });
  }
}
