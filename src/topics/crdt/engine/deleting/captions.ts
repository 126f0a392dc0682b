import { formatList } from '#core/format.ts';
import { getText, type Id, isSameId } from '../algorithm.ts';
import { findMessage, getInsert, listLostElements, listUndelivered } from './replicas.ts';
import type { DeleteRule, DeletingAction, DeletingEvent, DeletingState, Jump } from './types.ts';

export const RULE_NAMES: Readonly<Record<DeleteRule, string>> = {
  tombstone: 'Leave a tombstone',
  'drop-children': 'Drop its children',
  'reattach-to-root': 'Hang its children on the start',
  'reattach-to-parent': 'Hang its children on its parent',
};

const getAuthorName = ({ config }: DeletingState, author: number) => config.authors[author]!;
const getCharacter = (state: DeletingState, id: Id) => `“${getInsert(state, id).value}”`;
const formatCharacters = (state: DeletingState, ids: readonly Id[]) =>
  formatList(ids.map((id) => getCharacter(state, id)));
const formatWithAuthor = (state: DeletingState, id: Id) =>
  `${getAuthorName(state, id.replica)}’s ${getCharacter(state, id)}`;
const quoteText = (state: DeletingState, author: number) => {
  const text = getText(state.replicas[author]!.doc);
  return text === '' ? 'nothing' : `“${text}”`;
};

const getQuantifier = ({ config }: DeletingState) => (config.authors.length === 2 ? 'both' : 'all');

export function describeLoss(state: DeletingState, author: number): string {
  const gone = listLostElements(state.replicas[author]!);
  const [verb, them] = gone.length === 1 ? ['is', 'it'] : ['are', 'them'];
  return `${formatCharacters(state, gone)} ${verb} gone from ${getAuthorName(state, author)}’s copy, and nobody deleted ${them}`;
}

export function describeJump(state: DeletingState, jump: Jump): string {
  const { author, over, before, deleted } = jump;
  const where = `${before ? 'before' : 'behind'} ${getCharacter(state, over)}`;
  return `${formatCharacters(state, jump.letters)} jumped ${where} in ${getAuthorName(state, author)}’s copy when ${getCharacter(state, deleted)} was deleted`;
}

export function describeDivergence(
  state: DeletingState,
  [a, b]: readonly [number, number],
): string {
  return `${getAuthorName(state, a)} and ${getAuthorName(state, b)} have seen the same operations, and read ${quoteText(state, a)} and ${quoteText(state, b)}`;
}

export function getCaption(state: DeletingState, events: readonly DeletingEvent[]): string {
  const event = events[0];
  if (!event) return describeInitialState(state);
  const sentence = describeEvent(state, events);
  const ending = describeOutcome(state, events);
  return ending ? `${sentence} ${ending}` : sentence;
}

function describeInitialState(state: DeletingState): string {
  const { text, authors } = state.config;
  const names = formatList(authors);
  if (text === '') return `${names} have an empty text. ${describeRule(state)}`;
  return `${names} ${getQuantifier(state)} have “${text}”, each letter hung on the one before it. ${describeRule(state)}`;
}

function describeRule({ rule }: DeletingState): string {
  switch (rule) {
    case 'tombstone':
      return 'A deleted letter stays as a tombstone.';
    case 'drop-children':
      return 'A deleted letter goes, and everything that hangs on it.';
    case 'reattach-to-root':
      return 'A deleted letter goes, and what hung on it is hung on the start.';
    case 'reattach-to-parent':
      return 'A deleted letter goes, and what hung on it is hung on its parent.';
  }
}

function describeEvent(state: DeletingState, events: readonly DeletingEvent[]): string {
  const event = events[0]!;
  const lost = events.find(({ kind }) => kind === 'lost');
  const lostIds = lost?.kind === 'lost' ? lost.letters : [];
  switch (event.kind) {
    case 'typed':
      return describeInsertion(state, event.author, event.letter);
    case 'deleted': {
      const name = getAuthorName(state, event.author);
      return `${name} deletes ${getCharacter(state, event.target)}. ${describeDeletion(state, event.author, event.target, lostIds)}`;
    }
    case 'delivered':
      return describeDelivery(state, event.to, event.operation, lostIds);
    case 'rule':
      return describeRuleChange(state, event.left);
    default:
      return '';
  }
}

function describeInsertion(state: DeletingState, author: number, id: Id): string {
  const { leftOrigin, value } = getInsert(state, id);
  const where = leftOrigin ? `behind ${getCharacter(state, leftOrigin)}` : 'at the start';
  const hangs = leftOrigin ? `, and it hangs on ${getCharacter(state, leftOrigin)}` : '';
  return `${getAuthorName(state, author)} types “${value}” ${where}${hangs}.`;
}

/** Describes the effect of a deletion on one replica. */
function describeDeletion(
  state: DeletingState,
  author: number,
  target: Id,
  lostIds: readonly Id[],
): string {
  const { doc, log } = state.replicas[author]!;
  const times = log.filter(
    (m) => m.operation.kind === 'delete' && isSameId(m.operation.target, target),
  );
  if (times.length > 1) return 'It has been deleted there before.';
  const children = log.flatMap(({ operation }) =>
    operation.kind === 'insert' && isSameId(operation.parent, target) ? [operation.id] : [],
  );
  const remainingChildren = children.filter((id) =>
    doc.some((element) => isSameId(element.id, id)),
  );
  const gone = getCharacter(state, target);
  switch (state.rule) {
    case 'tombstone':
      return remainingChildren.length === 0
        ? 'It stays in the tree, unseen.'
        : `It stays in the tree, unseen, and ${formatCharacters(state, remainingChildren)} ${remainingChildren.length === 1 ? 'hangs' : 'hang'} on it as before.`;
    case 'drop-children':
      return lostIds.length === 0
        ? `Nothing hung on ${gone}, so nothing else goes.`
        : `${formatCharacters(state, lostIds)} ${lostIds.length === 1 ? 'goes' : 'go'} with it.`;
    case 'reattach-to-root':
    case 'reattach-to-parent': {
      if (remainingChildren.length === 0) return `Nothing hung on ${gone}, so nothing has to move.`;
      const parent = getInsert(state, target).parent;
      const onto =
        state.rule === 'reattach-to-root' || !parent ? 'the start' : getCharacter(state, parent);
      return `${formatCharacters(state, remainingChildren)} ${remainingChildren.length === 1 ? 'is' : 'are'} hung on ${onto} and sorted in there.`;
    }
  }
}

function describeDelivery(
  state: DeletingState,
  to: number,
  id: Id,
  lostIds: readonly Id[],
): string {
  const { operation } = findMessage(state, id)!;
  const [name, by] = [getAuthorName(state, to), getAuthorName(state, id.replica)];
  if (operation.kind !== 'insert') {
    return `${by}’s deletion of ${getCharacter(state, operation.target)} reaches ${name}. ${describeDeletion(state, to, operation.target, lostIds)}`;
  }
  const arrives = `${formatWithAuthor(state, id)} reaches ${name}`;
  const { parent } = operation;
  const parentElement = state.replicas[to]!.doc.find((element) => isSameId(element.id, parent));
  if (!parent) return `${arrives}, and hangs on the start.`;
  const on = getCharacter(state, parent);
  if (parentElement) {
    return parentElement.deleted
      ? `${arrives}, and hangs on ${on}, which is a tombstone there: the ghost knows its place.`
      : `${arrives}, and hangs on ${on}.`;
  }
  return state.rule === 'drop-children'
    ? `${arrives}, where ${on} is gone. A letter without a parent is dropped.`
    : `${arrives}, where ${on} is gone, and with it where ${on} was. It is hung on the start.`;
}

function describeRuleChange(state: DeletingState, left: number): string {
  const rest =
    left === 0 ? '' : ` ${left === 1 ? 'One step' : `${left} steps`} can no longer be done.`;
  return `The same again by another rule. ${describeRule(state)}${rest}`;
}

/** Describes the final texts once all operations are delivered; empty before that. */
function describeOutcome(state: DeletingState, events: readonly DeletingEvent[]): string {
  const broken = events.some(
    ({ kind }) => kind === 'lost' || kind === 'jumped' || kind === 'apart',
  );
  const settled =
    state.actionLog.some(({ type }) => type === 'deliver') &&
    state.replicas.every((_, author) => listUndelivered(state, author).length === 0);
  if (!settled || events[0]?.kind === 'rule') return '';
  const texts = new Set(state.replicas.map((_, author) => quoteText(state, author)));
  if (texts.size > 1) return 'Nothing is on its way any more, and they read different texts.';
  const all = getQuantifier(state);
  return broken
    ? `${all === 'both' ? 'Both' : 'All'} read ${quoteText(state, 0)} now.`
    : `Everything has arrived, and ${all} read ${quoteText(state, 0)}.`;
}

export function describeAction(state: DeletingState, action: DeletingAction): string {
  switch (action.type) {
    case 'insert': {
      const where = action.after ? `behind ${getCharacter(state, action.after)}` : 'at the start';
      return `${getAuthorName(state, action.author)} types “${action.value}” ${where}`;
    }
    case 'delete':
      return `${getAuthorName(state, action.author)} deletes ${getCharacter(state, action.target)}`;
    case 'deliver': {
      const { operation } = findMessage(state, action.operation)!;
      const by = getAuthorName(state, operation.id.replica);
      const what =
        operation.kind === 'insert'
          ? `${by}’s “${operation.value}”`
          : `${by}’s deletion of ${getCharacter(state, operation.target)}`;
      return `${what} reaches ${getAuthorName(state, action.to)}`;
    }
    case 'rule':
      return `Rule: ${RULE_NAMES[action.rule].toLowerCase()}`;
  }
}
