import { assignFigureIds } from '#site/content/figure-ids.ts';
import { checkName, SourceError } from '#site/content/source-error.ts';
import {
  getAttribute,
  getPlace,
  isPointer,
  listNodes,
  setDefaults,
  type TreeNode,
} from './tree.ts';

/** Adds the attributes that follow from the order of a text. `figure-names.ts` supplies the others. */

function nameFigures(root: TreeNode): void {
  const figures = listNodes(root).filter(({ name }) => name === 'Figure');
  const ids = assignFigureIds(
    figures.map((node) => ({
      id: getAttribute(node, 'id'),
      scenario: getAttribute(node, 'scenario'),
    })),
  );
  for (const [index, figure] of figures.entries()) {
    const [id, place] = [ids[index]!, getPlace(figure)];
    if (!root.children!.includes(figure) || figure.children?.length)
      throw new SourceError(
        place,
        'Write <Figure … /> between blank lines, outside lists and other tags.',
      );
    if (!/^[a-z][a-z\d-]*$/.test(id) && getAttribute(figure, 'id'))
      throw new SourceError(
        place,
        `The ID “${id}” has to start with a lower-case letter, followed by such letters, digits and hyphens.`,
      );
    if (ids.indexOf(id) < index)
      throw new SourceError(place, `An earlier figure already has the ID “${id}”.`);
    setDefaults(figure, { id, index: String(index) });
  }
}

function connectPointer(pointer: TreeNode, figure: TreeNode | undefined): void {
  const place = getPlace(pointer);
  if (!figure)
    throw new SourceError(
      place,
      `A <${pointer.name}> points to the figure before it, but there is none. Move the <Figure> above this paragraph.`,
    );
  const shared = { figureId: getAttribute(figure, 'id'), topic: getAttribute(figure, 'topic') };
  const scenario = getAttribute(figure, 'scenario');
  setDefaults(pointer, {
    ...shared,
    scenario,
    figure: getAttribute(figure, 'figure'),
    figureScenario: scenario,
    run: getAttribute(figure, 'run'),
    figurePlace: getPlace(figure),
  });
  for (const [name, value] of Object.entries(shared))
    if (value)
      checkName(place, `${name} of the figure before it`, getAttribute(pointer, name), [value]);
}

/** Tells each figure where its first pointer leads, so that it can open before that frame. */
function noteFirstPointers(root: TreeNode): void {
  const tags = listNodes(root).filter((node) => node.name === 'Figure' || isPointer(node));
  for (const [index, tag] of tags.entries()) {
    const next = tags[index + 1];
    if (isPointer(tag) || !next || !isPointer(next)) continue;
    if (getAttribute(next, 'scenario') === getAttribute(tag, 'scenario'))
      setDefaults(tag, {
        firstLabel: getAttribute(next, 'frame'),
        firstQuestion: getAttribute(next, 'question'),
      });
  }
}

/** Gives each figure of an article an ID, and each pointer the names of the figure before it. */
export function expandArticle(root: TreeNode): void {
  nameFigures(root);
  let figure: TreeNode | undefined;
  for (const node of listNodes(root)) {
    if (node.name === 'Figure') figure = node;
    else if (isPointer(node)) connectPointer(node, figure);
  }
  noteFirstPointers(root);
}

/** Connects each pointer of a piece to the main figure, or from `<SecondFigure>` on to that one. */
export function expandPiece(root: TreeNode, piece: string): void {
  let figureId = 'piece';
  for (const node of listNodes(root)) {
    if (node.name === 'SecondFigure') figureId = 'second';
    else if (isPointer(node)) setDefaults(node, { piece, figureId });
  }
}
