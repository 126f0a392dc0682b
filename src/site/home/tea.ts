import type { AnyScenario } from '#core/engine.ts';
import { formatPosition } from '#topics/crdt/engine/positions/captions.ts';
import {
  AUTHORS,
  type PositionEvent,
  type PositionState,
  toText,
} from '#topics/crdt/engine/positions/types.ts';
import { byId, byIndex } from '#topics/crdt/scenarios/positions.ts';

export const ARTICLE_PATH = '/articles/causal-trees-vs-fugue/';
/** Label of the frame from which one step makes the two texts differ. */
export const OPENING_FRAME = 'received';

/** Returns a caption that needs none of the article's terms, and fits one line of the figure. */
function getCaption(state: PositionState, [event]: readonly PositionEvent[]): string {
  const { addressing, sharedText } = state.config;
  if (!event) return `Ada and Ben each have a copy of “${sharedText}” on their own computer.`;
  const hasIds = addressing === 'id';
  if (event.kind === 'typed') {
    const { author, insertion } = event;
    const letter = insertion.character.value;
    const sends = `sends “${letter} ${formatPosition(addressing, insertion)}”`;
    return hasIds
      ? `Each letter now has a permanent ID, so ${AUTHORS[author]} ${sends}.`
      : `${AUTHORS[author]} adds “${letter}”, and ${sends} to ${AUTHORS[1 - author]}.`;
  }
  const [ada, ben] = state.texts.map(toText);
  if (state.inFlight.length > 0)
    return hasIds
      ? `Ben gets “${ben}” as before. His edit is still on its way to Ada.`
      : `Ada adds “s” and Ben adds “m”. Ben gets “${ben}”. What does Ada get?`;
  return ada === ben
    ? `Both get “${ada}”, because “a” keeps its ID, ${event.insertion.after}, when it shifts.`
    : `Ada gets “${ada}”, because her “s” has shifted the letters.`;
}

const engine = { ...byIndex.engine, caption: getCaption };

/** The article's run in which two edits are merged by index. */
export const problem: AnyScenario = {
  ...byIndex,
  engine,
  title: 'Two people edit “tea” at once',
  next: { ...byIndex.next!, buttonLabel: 'Fix it' },
};

/** The same edits, merged by character ID. */
export const solution: AnyScenario = {
  ...byId,
  engine,
  title: 'The fix: give each letter an ID',
  nextPage: { buttonLabel: 'Read the article', path: ARTICLE_PATH },
};
