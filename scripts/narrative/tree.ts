import { type Place, SourceError } from '#site/content/source-error.ts';

/** Node of an article's syntax tree (hast), with the fields that the build reads. */
export interface TreeNode {
  readonly type: string;
  /** Tag of an HTML element. */
  readonly tagName?: string;
  properties?: Record<string, unknown>;
  /** Name of a component, or of an element that is written as JSX. */
  readonly name?: string;
  attributes?: readonly { readonly name?: string; readonly value?: unknown }[];
  readonly value?: string;
  children?: TreeNode[];
  readonly position?: { readonly start: { readonly line: number } };
  /** File and line, once `placeComponents` has run. */
  place?: Place;
}

export const getPlace = ({ place }: TreeNode): Place => place ?? '';

export const isPointer = ({ name }: TreeNode): boolean => name === 'Point' || name === 'Predict';

/** Lists a node and its descendants, in the order of the document. */
export const listNodes = (node: TreeNode): TreeNode[] => [
  node,
  ...(node.children ?? []).flatMap(listNodes),
];

/** Lists the words of a text's imports and exports, which include the names that they declare. */
export const listDeclaredWords = (root: TreeNode): string[] =>
  listNodes(root).flatMap(({ type, value }) => (type === 'mdxjsEsm' ? value!.split(/\W+/) : []));

export const getText = (node: TreeNode): string =>
  listNodes(node)
    .map(({ type, value }) => (type === 'text' ? value : ''))
    .join('');

/** Returns the value of a component's attribute. */
export const getAttribute = (node: TreeNode, name: string): string | undefined =>
  node.attributes?.find((attribute) => attribute.name === name)?.value as string | undefined;

/** Value of an attribute that is written in braces. */
interface AttributeExpression {
  readonly value: string;
}

/**
 * Returns the value of a boolean attribute, which is true if only its name is written. Throws for
 * any value but `true` and `false`, in braces or in quotes.
 */
export function getBoolean(node: TreeNode, name: string): boolean | undefined {
  const attribute = node.attributes?.find((each) => each.name === name);
  if (!attribute) return undefined;
  const value = (attribute.value ?? 'true') as string | AttributeExpression;
  const text = typeof value === 'string' ? value : value.value.trim();
  if (text === 'true' || text === 'false') return text === 'true';
  throw new SourceError(
    getPlace(node),
    `“${text}” is not a valid value of ${name}. Write ${name}={true} or ${name}={false}.`,
  );
}

/** Adds the attributes that a component does not have yet. */
export function setDefaults(node: TreeNode, values: Record<string, string | undefined>): void {
  const added = Object.entries(values)
    .filter(([name, value]) => value !== undefined && getAttribute(node, name) === undefined)
    .map(([name, value]) => ({ type: 'mdxJsxAttribute', name, value }));
  node.attributes = [...(node.attributes ?? []), ...added];
}

export function setProperties(node: TreeNode, properties: Record<string, unknown>): void {
  node.properties = { ...node.properties, ...properties };
}

/** MDX makes no paragraph of a line that has only a `<Point>`. */
function wrapPoint(block: TreeNode): TreeNode {
  if (block.name !== 'Point') return block;
  const children = block.children!.flatMap((child) =>
    child.tagName === 'p' ? child.children! : child,
  );
  return { type: 'element', tagName: 'p', properties: {}, children: [{ ...block, children }] };
}

/** Lists the paragraphs, headings and other blocks, without imports and the space between them. */
export const listBlocks = (nodes: readonly TreeNode[]): TreeNode[] =>
  nodes.filter(({ type }) => type !== 'text' && type !== 'mdxjsEsm').map(wrapPoint);

export const createElement = (
  tagName: string,
  properties: Record<string, unknown>,
  children: TreeNode[],
): TreeNode => ({ type: 'element', tagName, properties, children });

export const createDiv = (
  properties: Record<string, unknown>,
  children: TreeNode[] = [],
): TreeNode => createElement('div', properties, children);

export const createComponent = (
  name: string,
  attributes: TreeNode['attributes'] = [],
): TreeNode => ({ type: 'mdxJsxFlowElement', name, attributes, children: [] });
