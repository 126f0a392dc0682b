import { formatList } from '../../../../lab/format.ts';
import { type Doc, type Id, textOf, visible } from '../algorithm.ts';
import { graphemes } from '../script.ts';
import { authorSwitches } from '../switches.ts';
import { textBy } from './editing.ts';
import { stepAt } from './merge.ts';
import { copyOf, elementBy, refsIn } from './places.ts';
import { letterName, quoted, stepWords } from './step-words.ts';
import type { Merging, SessionAction, SessionEvent, SessionState } from './types.ts';

const nameOf = ({ config }: SessionState, author: number) => config.authors[author]!;

type Of<Kind extends SessionEvent['kind']> = Extract<SessionEvent, { kind: Kind }>;

export function caption(state: SessionState, events: readonly SessionEvent[]): string {
  const event = events[0];
  if (!event) return opening(state);
  if (state.config.detail === 'edits' && event.kind === 'delivered') return sharedWords(state);
  if (state.merging && events.at(-1)!.kind === 'delivered' && haveAll(state)) {
    return `Now ${nameOf(state, state.copy)} has everything. ${textsWords(state)}`;
  }
  switch (event.kind) {
    case 'edit':
      return editWords(state, event);
    case 'online':
      return `${nameOf(state, event.author)} is online, and what was missed is on its way.`;
    case 'offline':
      return `${nameOf(state, event.author)} is offline: nothing comes in, and nothing goes out.`;
    case 'send':
    case 'sync':
      return sendWords(state, event);
    case 'order':
      return orderWords(state);
    case 'merge':
      return mergeWords(state, state.merging!);
    case 'delivered':
      return textsWords(state);
    default:
      return arrivalWords(state, event);
  }
}

function opening(state: SessionState): string {
  const { order } = state;
  const ids = order.map((author) => nameOf(state, author));
  const offline = state.online.includes(true) ? '' : ', all offline';
  const copies = ['No', 'One', 'Two', 'Three', 'Four', 'Five'][ids.length] ?? ids.length;
  return `${copies} copies of an empty text${offline}. Ids from the lowest: ${ids.join(', ')}.`;
}

function editWords(state: SessionState, { author, text, removed, how }: Of<'edit'>): string {
  const name = nameOf(state, author);
  if (how !== 'typed') return revertedWords(name, { text, removed, how });
  const { merging } = state;
  if (merging && merging.of > 1)
    return `${name} types ${quoted(text)}. ${beatWords(state, merging)}`;
  if (removed !== '' && text !== '') {
    return `${name} puts ${quoted(text)} in the place of ${quoted(removed)}.`;
  }
  if (removed !== '') {
    const one = graphemes(removed).length === 1;
    const stay = one ? 'It stays as a tombstone' : 'They stay as tombstones';
    return `${name} deletes ${quoted(removed)}. ${stay}, not shown.`;
  }
  const where = merging ? placeWords(state, merging) : '';
  return `${name} types ${quoted(text)}${where}.`;
}

function revertedWords(
  name: string,
  { text, removed, how }: Pick<Of<'edit'>, 'text' | 'removed' | 'how'>,
): string {
  const does = how === 'undone' ? `${name} takes the last edit back` : `${name} does it again`;
  const goes = removed === '' ? '' : `${quoted(removed)} goes`;
  const returns = text === '' ? '' : `${quoted(text)} comes back, the same letters as before`;
  return `${does}: ${[goes, returns].filter(Boolean).join(', and ')}.`;
}

/** “, before r, at time 5”, from the first algorithm’s list. */
function placeWords(state: SessionState, { to, id }: Merging): string {
  const { doc } = copyOf(state, 0, to);
  const shown = doc.filter(({ deleted }) => !deleted);
  const index = shown.findIndex((e) => e.id.replica === id.replica && e.id.counter === id.counter);
  const [left, right] = [shown[index - 1], shown[index + 1]];
  const where = left
    ? ` behind ${quoted(left.value)}`
    : right
      ? ` before ${quoted(right.value)}`
      : '';
  return `${where}, at Lamport time ${shown[index]!.time}`;
}

function sendWords(state: SessionState, event: Of<'send' | 'sync'>): string {
  if (event.kind === 'send') {
    const [sender, receiver] = [nameOf(state, event.from), nameOf(state, event.to)];
    return `${sender} sends to ${receiver} what is not there yet, one operation after the other.`;
  }
  const names = event.between.map((author) => nameOf(state, author));
  const last = names.at(-1)!;
  return `${formatList(names)} sync, letter by letter: first everything goes to ${last}, and then the other way.`;
}

function orderWords(state: SessionState): string {
  const ids = state.order.map((author) => nameOf(state, author));
  return `Other ids, from the lowest: ${ids.join(', ')}. ${textsWords(state)}`;
}

function arrivalWords(
  state: SessionState,
  event: Of<'arrive' | 'early' | 'duplicate' | 'removed'>,
) {
  const { from, to, value } = event;
  const [sender, receiver] = [nameOf(state, from), nameOf(state, to)];
  const letter = quoted(value);
  switch (event.kind) {
    case 'early':
      return `An operation for ${letter} reaches ${receiver} before what ${sender} knew when it was made. It waits.`;
    case 'duplicate':
      return `The operation for ${letter} reaches ${receiver} a second time, and changes nothing.`;
    case 'removed':
      return `The deletion of ${letter} reaches ${receiver}: a tombstone stays in its place.`;
    default:
      return `${authorOf(state)}’s ${letterName(value)} reaches ${receiver}. ${beatWords(state, state.merging!)}`;
  }
}

/** Who wrote the letter that is being merged; it may come from somebody else’s copy. */
const authorOf = (state: SessionState) => nameOf(state, state.order[state.merging!.id.replica]!);

function mergeWords(state: SessionState, merging: Merging): string {
  const who = `${authorOf(state)}’s ${letterName(merging.value)}`;
  return `${who}: ${beatWords(state, merging)}`;
}

/** What each algorithm does at this beat; with more than two, what comes of it. */
function beatWords(state: SessionState, merging: Merging): string {
  const { featured } = state.config;
  if (featured > 2) return textsWords(state);
  const said = merging.parts.slice(0, featured).map((part, i) => {
    const { doc } = copyOf(state, i, merging.to);
    const insert = elementBy(doc, merging.id)!;
    const step = stepAt(part, Math.min(merging.at, part.beats.length - 1));
    const { algorithm } = state.networks[i]!;
    const done = merging.at >= part.beats.length;
    const words = done
      ? 'in its place'
      : stepWords({ algorithm, insert, doc, step, nameOf: (id) => idName(state, id) });
    return featured === 1 ? `${upper(words)}.` : `${algorithm.title}: ${words}.`;
  });
  return said.join(' ');
}

/** An id as its author’s letter. */
export const idName = (state: SessionState, id: Id): string =>
  nameOf(state, state.order[id.replica]!).slice(0, 1);

/** Whether nobody lacks anything. */
export function haveAll({ networks }: SessionState): boolean {
  const [first, ...others] = networks[0]!.replicas;
  return others.every(({ seen }) => `${seen}` === `${first!.seen}`);
}

/** What is read in each algorithm, the same ones together. */
export function textsWords(state: SessionState): string {
  const titles = new Map<string, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const text = shownText(copyOf(state, i, state.copy).doc);
    const title = inSentence(algorithm);
    titles.set(text, [...(titles.get(text) ?? []), title]);
  }
  const [only, ...others] = titles;
  const who = haveAll(state) ? 'Everybody' : nameOf(state, state.copy);
  const where = state.networks.length > 1 ? ' in each' : '';
  if (others.length === 0) return `${who} reads ${quoted(only![0])}${where}.`;
  const read = [...titles].map(([text, names]) => `${quoted(text)} in ${formatList(names)}`);
  return `${who} reads ${read.join('; ')}.`;
}

/** A caption is asked for several times at every key. */
const said = new WeakMap<SessionState, string>();

function sharedWords(state: SessionState): string {
  const words = said.get(state) ?? agreement(state);
  said.set(state, words);
  return words;
}

/** For those who write: whether all have the same by now, and where other algorithms differ. */
function agreement(state: SessionState): string {
  const name = nameOf(state, state.copy);
  if (!haveAll(state)) return `${name} gets what the other has written meanwhile.`;
  const both = `${formatList(state.config.authors)} have the same text.`;
  if (new Set(textsOf(state)).size === 1) return `${both} All algorithms agree on it.`;
  const mixed = mixedWords(state);
  if (mixed) return `${both} ${mixed}`;
  const titles = new Map<number, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const lines = linesElsewhere(state, i, 0);
    titles.set(lines, [...(titles.get(lines) ?? []), inSentence(algorithm)]);
  }
  const [[, same], ...others] = titles as unknown as [[number, string[]], ...[number, string[]][]];
  const moved = others.map(
    ([lines, names]) =>
      `${formatList(names)} ${names.length > 1 ? 'have' : 'has'} ${lines} ${lines === 1 ? 'line' : 'lines'} elsewhere`,
  );
  return `${both} ${formatList(same)} agree on its order; ${moved.join(', and ')}.`;
}

/** Which algorithms have kept together what each author wrote, where others have not. */
function mixedWords(state: SessionState): string | null {
  const titles = new Map<number, string[]>();
  for (const [i, { algorithm }] of state.networks.entries()) {
    const { switches } = authorSwitches(visible(copyOf(state, i, state.copy).doc));
    titles.set(switches, [...(titles.get(switches) ?? []), inSentence(algorithm)]);
  }
  if (titles.size < 2) return null;
  const [whole, ...others] = [...titles].sort(([a], [b]) => a - b).map(([, names]) => names);
  const rest = others.flat().length > 1 ? 'the others mix' : 'the other mixes';
  return `${formatList(whole!)} ${whole!.length > 1 ? 'keep' : 'keeps'} each person’s words together, and ${rest} them.`;
}

/** Lines of the text that are others in one algorithm than in another. */
export function linesElsewhere(state: SessionState, one: number, other: number): number {
  const texts = textsOf(state);
  if (texts[one] === texts[other]) return 0;
  const theirs = texts[other]!.split('\n');
  return texts[one]!.split('\n').filter((line, i) => line !== theirs[i]).length;
}

/** A state never changes, and is asked for its texts at every key. */
const known = new WeakMap<SessionState, readonly string[]>();

/** By algorithm, in the copy that the state is about. */
function textsOf(state: SessionState): readonly string[] {
  const texts =
    known.get(state) ?? state.networks.map((_, i) => textOf(copyOf(state, i, state.copy).doc));
  known.set(state, texts);
  return texts;
}

const inSentence = ({ id, title }: { readonly id: string; readonly title: string }) =>
  id === 'causal-tree' ? 'the causal tree' : title;
const shownText = (doc: Doc) => textOf(doc).replaceAll(' ', '\u00a0').trim();
const upper = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export function describe(state: SessionState, action: SessionAction): string {
  switch (action.type) {
    case 'next':
      return 'The next comparison';
    case 'edit': {
      const name = nameOf(state, action.author);
      if (action.text !== '') return `${name} types ${quoted(action.text)}`;
      const { doc } = copyOf(state, 0, action.author);
      return `${name} deletes ${quoted(textBy(state, doc, refsIn(action.remove)))}`;
    }
    case 'undo':
      return `${nameOf(state, action.author)} takes the last edit back`;
    case 'redo':
      return `${nameOf(state, action.author)} does it again`;
    case 'online':
      return `${nameOf(state, action.author)} goes ${action.online ? 'online' : 'offline'}`;
    case 'send':
      return `${nameOf(state, action.from)} sends to ${nameOf(state, action.to)}`;
    case 'sync':
      return `${formatList(action.between.map((author) => nameOf(state, author)))} sync`;
    case 'deliver':
      return deliverWords(state, action);
    case 'order':
      return `Ids in the order ${action.order.map((author) => nameOf(state, author)).join(', ')}`;
  }
}

function deliverWords(state: SessionState, action: Extract<SessionAction, { type: 'deliver' }>) {
  const { from, to, which } = action;
  const [sender, receiver] = [nameOf(state, from), nameOf(state, to)];
  return which
    ? `Deliver ${nameOf(state, which[0])}’s operation ${which[1]} from ${sender} to ${receiver} now`
    : `Deliver one operation from ${sender} to ${receiver}`;
}
