import { capitalize, formatList } from '#core/format.ts';
import { type Doc, getText, type Id, listVisible } from '../algorithm.ts';
import { measureInterleaving } from '../interleaving.ts';
import { splitGraphemes } from '../script.ts';
import { getTextByRefs } from './editing.ts';
import { getStepAtBeat } from './merge.ts';
import { expandSpans, findElement, getReplica } from './references.ts';
import { describeStep, formatCharacter, quote } from './step-captions.ts';
import type { MergeProgress, SessionAction, SessionEvent, SessionState } from './types.ts';

const getAuthorName = ({ config }: SessionState, author: number) => config.authors[author]!;

type EventByKind<Kind extends SessionEvent['kind']> = Extract<SessionEvent, { kind: Kind }>;

export function getCaption(state: SessionState, events: readonly SessionEvent[]): string {
  const event = events[0];
  if (!event) return describeInitialState(state);
  if (state.config.detail === 'edits' && event.kind === 'delivered')
    return describeAgreementCached(state);
  if (state.merging && events.at(-1)!.kind === 'delivered' && isFullySynced(state)) {
    return `Now ${getAuthorName(state, state.focusedAuthor)} has everything. ${describeTexts(state)}`;
  }
  switch (event.kind) {
    case 'edit':
      return describeEdit(state, event);
    case 'online':
      return `${getAuthorName(state, event.author)} is online, and what was missed is on its way.`;
    case 'offline':
      return `${getAuthorName(state, event.author)} is offline: nothing comes in, and nothing goes out.`;
    case 'send':
    case 'sync':
      return describeTransfer(state, event);
    case 'order':
      return describeOrder(state);
    case 'merge':
      return describeMerge(state, state.merging!);
    case 'delivered':
      return describeTexts(state);
    default:
      return describeArrival(state, event);
  }
}

function describeInitialState(state: SessionState): string {
  const { order } = state;
  const ids = order.map((author) => getAuthorName(state, author));
  const offline = state.online.includes(true) ? '' : ', all offline';
  const copies = ['No', 'One', 'Two', 'Three', 'Four', 'Five'][ids.length] ?? ids.length;
  return `${copies} copies of an empty text${offline}. Ids from the lowest: ${ids.join(', ')}.`;
}

function describeEdit(
  state: SessionState,
  { author, text, removed, how }: EventByKind<'edit'>,
): string {
  const name = getAuthorName(state, author);
  if (how !== 'typed') return describeRevert(name, { text, removed, how });
  const { merging } = state;
  if (merging && merging.beatCount > 1)
    return `${name} types ${quote(text)}. ${describeBeat(state, merging)}`;
  if (removed !== '' && text !== '') {
    return `${name} puts ${quote(text)} in the place of ${quote(removed)}.`;
  }
  if (removed !== '') {
    const one = splitGraphemes(removed).length === 1;
    const stay = one ? 'It stays as a tombstone' : 'They stay as tombstones';
    return `${name} deletes ${quote(removed)}. ${stay}, not shown.`;
  }
  const where = merging ? describePosition(state, merging) : '';
  return `${name} types ${quote(text)}${where}.`;
}

function describeRevert(
  name: string,
  { text, removed, how }: Pick<EventByKind<'edit'>, 'text' | 'removed' | 'how'>,
): string {
  const does = how === 'undone' ? `${name} takes the last edit back` : `${name} does it again`;
  const goes = removed === '' ? '' : `${quote(removed)} goes`;
  const returns = text === '' ? '' : `${quote(text)} comes back, the same letters as before`;
  return `${does}: ${[goes, returns].filter(Boolean).join(', and ')}.`;
}

/** Describes an insertion's neighbour and Lamport time in the first algorithm’s list. */
function describePosition(state: SessionState, { to, id }: MergeProgress): string {
  const { doc } = getReplica(state, 0, to);
  const elements = doc.filter(({ deleted }) => !deleted);
  const index = elements.findIndex(
    (e) => e.id.replica === id.replica && e.id.counter === id.counter,
  );
  const [left, right] = [elements[index - 1], elements[index + 1]];
  const where = left
    ? ` behind ${quote(left.value)}`
    : right
      ? ` before ${quote(right.value)}`
      : '';
  return `${where}, at Lamport time ${elements[index]!.time}`;
}

function describeTransfer(state: SessionState, event: EventByKind<'send' | 'sync'>): string {
  if (event.kind === 'send') {
    const [sender, receiver] = [getAuthorName(state, event.from), getAuthorName(state, event.to)];
    return `${sender} sends to ${receiver} what is not there yet, one operation after the other.`;
  }
  const names = event.between.map((author) => getAuthorName(state, author));
  const last = names.at(-1)!;
  return `${formatList(names)} sync, letter by letter: first everything goes to ${last}, and then the other way.`;
}

function describeOrder(state: SessionState): string {
  const ids = state.order.map((author) => getAuthorName(state, author));
  return `Other ids, from the lowest: ${ids.join(', ')}. ${describeTexts(state)}`;
}

function describeArrival(
  state: SessionState,
  event: EventByKind<'arrive' | 'early' | 'duplicate' | 'removed' | 'restored'>,
) {
  const { from, to, value } = event;
  const [sender, receiver] = [getAuthorName(state, from), getAuthorName(state, to)];
  const letter = quote(value);
  switch (event.kind) {
    case 'early':
      return `An operation for ${letter} reaches ${receiver} before what ${sender} knew when it was made. It waits.`;
    case 'duplicate':
      return `The operation for ${letter} reaches ${receiver} a second time, and changes nothing.`;
    case 'removed':
      return `The deletion of ${letter} reaches ${receiver}: a tombstone stays in its place.`;
    case 'restored':
      return `The undoing of the deletion of ${letter} reaches ${receiver}: unless somebody else deleted it too, the tombstone is a letter again.`;
    default:
      return `${getMergingAuthorName(state)}’s ${formatCharacter(value)} reaches ${receiver}. ${describeBeat(state, state.merging!)}`;
  }
}

/** Returns the name of the insertion's author, who need not be its sender. */
const getMergingAuthorName = (state: SessionState) =>
  getAuthorName(state, state.order[state.merging!.id.replica]!);

function describeMerge(state: SessionState, merging: MergeProgress): string {
  const subject = `${getMergingAuthorName(state)}’s ${formatCharacter(merging.value)}`;
  return `${subject}: ${describeBeat(state, merging)}`;
}

/** Describes each featured algorithm's step at this beat; with more than two, only the texts. */
function describeBeat(state: SessionState, merging: MergeProgress): string {
  const { featured } = state.config;
  if (featured > 2) return describeTexts(state);
  const sentences = merging.algorithmMerges.slice(0, featured).map((part, i) => {
    const { doc } = getReplica(state, i, merging.to);
    const insert = findElement(doc, merging.id)!;
    const step = getStepAtBeat(part, Math.min(merging.beat, part.beats.length - 1));
    const { algorithm } = state.networks[i]!;
    const done = merging.beat >= part.beats.length;
    const description = done
      ? 'in its place'
      : describeStep({
          algorithm,
          insert,
          doc,
          step,
          formatId: (id) => getAuthorInitial(state, id),
        });
    return featured === 1 ? `${capitalize(description)}.` : `${algorithm.title}: ${description}.`;
  });
  return sentences.join(' ');
}

export const getAuthorInitial = (state: SessionState, id: Id): string =>
  getAuthorName(state, state.order[id.replica]!).slice(0, 1);

/** Whether all replicas have applied the same operations. */
export function isFullySynced({ networks }: SessionState): boolean {
  const [first, ...others] = networks[0]!.replicas;
  return others.every(({ versionVector }) => `${versionVector}` === `${first!.versionVector}`);
}

/** Describes the focused author's text in each algorithm, grouping equal texts. */
export function describeTexts(state: SessionState): string {
  const titles = new Map<string, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const text = formatText(getReplica(state, i, state.focusedAuthor).doc);
    const title = formatAlgorithmName(algorithm);
    titles.set(text, [...(titles.get(text) ?? []), title]);
  }
  const [only, ...others] = titles;
  const subject = isFullySynced(state) ? 'Everybody' : getAuthorName(state, state.focusedAuthor);
  const where = state.networks.length > 1 ? ' in each' : '';
  if (others.length === 0) return `${subject} reads ${quote(only![0])}${where}.`;
  const read = [...titles].map(([text, names]) => `${quote(text)} in ${formatList(names)}`);
  return `${subject} reads ${read.join('; ')}.`;
}

/** Cache, since a caption is requested several times per keystroke. */
const agreementCache = new WeakMap<SessionState, string>();

function describeAgreementCached(state: SessionState): string {
  const description = agreementCache.get(state) ?? describeAgreement(state);
  agreementCache.set(state, description);
  return description;
}

/** Describes whether the replicas have converged, and which algorithms differ. */
function describeAgreement(state: SessionState): string {
  const name = getAuthorName(state, state.focusedAuthor);
  if (!isFullySynced(state)) return `${name} gets what the other has written meanwhile.`;
  const both = `${formatList(state.config.authors)} have the same text.`;
  if (new Set(getTexts(state)).size === 1) return `${both} All algorithms agree on it.`;
  const mixed = describeInterleaving(state);
  if (mixed) return `${both} ${mixed}`;
  const titles = new Map<number, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const lines = countDifferingLines(state, i, 0);
    titles.set(lines, [...(titles.get(lines) ?? []), formatAlgorithmName(algorithm)]);
  }
  const [[, same], ...others] = titles as unknown as [[number, string[]], ...[number, string[]][]];
  const moved = others.map(
    ([lines, names]) =>
      `${formatList(names)} ${names.length > 1 ? 'differ' : 'differs'} in ${lines} ${lines === 1 ? 'line' : 'lines'}`,
  );
  return `${both} ${formatList(same)} agree on its order; ${moved.join(', and ')}.`;
}

/**
 * Describes the interleaving of a displayed causal tree, or else names the algorithms with the
 * fewest author switches; `null` if all have equally many.
 */
function describeInterleaving(state: SessionState): string | null {
  const titles = new Map<number, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const { switches } = measureInterleaving(
      listVisible(getReplica(state, i, state.focusedAuthor).doc),
    );
    titles.set(switches, [...(titles.get(switches) ?? []), formatAlgorithmName(algorithm)]);
  }
  if (titles.size < 2) return null;
  const [whole, ...others] = [...titles].sort(([a], [b]) => a - b).map(([, names]) => names);
  const { algorithm: displayed } = state.networks[0]!;
  if (displayed.id === 'causal-tree' && !whole!.includes(formatAlgorithmName(displayed)))
    return 'Nothing is lost, but Automerge’s algorithm has shuffled what they wrote.';
  const rest = others.flat().length > 1 ? 'the others mix' : 'the other mixes';
  return `${formatList(whole!)} ${whole!.length > 1 ? 'keep' : 'keeps'} each person’s words together, and ${rest} them.`;
}

/** Counts the lines that differ between the texts of two algorithms, given by index. */
export function countDifferingLines(state: SessionState, one: number, other: number): number {
  const texts = getTexts(state);
  if (texts[one] === texts[other]) return 0;
  const theirs = texts[other]!.split('\n');
  return texts[one]!.split('\n').filter((line, i) => line !== theirs[i]).length;
}

/** Cache of `getTexts`, which is called on immutable states at every keystroke. */
const textsCache = new WeakMap<SessionState, readonly string[]>();

/** Returns the focused author's text in each algorithm. */
function getTexts(state: SessionState): readonly string[] {
  const texts =
    textsCache.get(state) ??
    state.networks.map((_, i) => getText(getReplica(state, i, state.focusedAuthor).doc));
  textsCache.set(state, texts);
  return texts;
}

const formatAlgorithmName = ({ id, title }: { readonly id: string; readonly title: string }) =>
  id === 'causal-tree' ? 'the causal tree' : title;
const formatText = (doc: Doc) => getText(doc).replaceAll(' ', '\u00a0').trim();

export function describeAction(state: SessionState, action: SessionAction): string {
  switch (action.type) {
    case 'next':
      return 'The next comparison';
    case 'edit': {
      const name = getAuthorName(state, action.author);
      if (action.text !== '') return `${name} types ${quote(action.text)}`;
      const { doc } = getReplica(state, 0, action.author);
      return `${name} deletes ${quote(getTextByRefs(state, doc, expandSpans(action.remove)))}`;
    }
    case 'undo':
      return `${getAuthorName(state, action.author)} takes the last edit back`;
    case 'redo':
      return `${getAuthorName(state, action.author)} does it again`;
    case 'online':
      return `${getAuthorName(state, action.author)} goes ${action.online ? 'online' : 'offline'}`;
    case 'send':
      return `${getAuthorName(state, action.from)} sends to ${getAuthorName(state, action.to)}`;
    case 'sync':
      return `${formatList(action.between.map((author) => getAuthorName(state, author)))} sync`;
    case 'deliver':
      return describeDeliverAction(state, action);
    case 'order':
      return `Ids in the order ${action.order.map((author) => getAuthorName(state, author)).join(', ')}`;
  }
}

function describeDeliverAction(
  state: SessionState,
  action: Extract<SessionAction, { type: 'deliver' }>,
) {
  const { from, to, which } = action;
  const [sender, receiver] = [getAuthorName(state, from), getAuthorName(state, to)];
  return which
    ? `Deliver ${getAuthorName(state, which[0])}’s operation ${which[1]} from ${sender} to ${receiver} now`
    : `Deliver one operation from ${sender} to ${receiver}`;
}
