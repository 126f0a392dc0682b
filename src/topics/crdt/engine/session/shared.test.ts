import { expect, test } from 'vitest';
import { createLinkParameters, openLink } from '../../../../lab/link.ts';
import { scaleRuns } from '../../../../lab/testing/thorough.ts';
import { getBranch } from '../../../../lab/timeline.ts';
import { textOf } from '../algorithm.ts';
import { Dice } from '../testing/histories.ts';
import { type Deed, lettersOf, nextDeed } from '../testing/person.ts';
import { Tab } from '../testing/two-tabs.ts';
import { caretAt, type Input, placeOf } from './input.ts';
import { copyOf } from './places.ts';
import type { Anchor } from './types.ts';

type Keys = Extract<Deed, { kind: 'keys' }>;

/** Two tabs, and what is on its way between them: in order, and lost where a connection breaks. */
class Wire {
  readonly tabs: [Tab, Tab];
  readonly #under: string[][] = [[], []];
  #whole = true;

  constructor() {
    this.tabs = [this.#open(0), this.#open(1)];
  }

  #open(author: number): Tab {
    return new Tab(author, ['fugue', 'causal-tree', 'yata'], (message) => {
      if (this.#whole) this.#under[1 - author]!.push(message);
    });
  }

  /** A tab that is loaded anew, and is told what was written. */
  reload(author: 0 | 1): void {
    this.tabs[author] = this.#open(author);
    this.tabs[author].peer.hear(JSON.parse(JSON.stringify(this.tabs[1 - author]!.peer.all)));
  }

  /** So many messages; says whether there was any. */
  arrive(to: number, count: number): boolean {
    const arrived = this.#under[to]!.splice(0, count);
    for (const message of arrived) this.tabs[to]!.peer.hear(JSON.parse(message));
    return arrived.length > 0;
  }

  break(): void {
    this.#whole = false;
    for (const under of this.#under) under.length = 0;
  }

  mend(): void {
    if (this.#whole) return;
    this.#whole = true;
    for (const { peer } of this.tabs) peer.meet();
  }

  settle(): void {
    this.mend();
    for (const author of [0, 1] as const)
      this.tabs[author].take({ kind: 'online', author, online: true });
    while (this.arrive(0, 1) || this.arrive(1, 1));
  }
}

/** Somebody in the middle of a word, who goes on where the caret is by now. */
class Person {
  readonly #tab: Tab;
  readonly gone = new Set<string>();
  #inputs: readonly Input[] = [];
  #caret: { readonly anchor: Anchor; readonly was: number } | null = null;

  constructor(tab: Tab) {
    this.#tab = tab;
  }

  get busy(): boolean {
    return this.#inputs.length > 0;
  }

  /** The same keys where somebody else is typing, as far as that is known here. */
  beside(other: Person, { inputs, ...deed }: Keys): Keys {
    const { state, author } = this.#tab;
    const caret = other.#caret;
    if (!caret || inputs.some(({ from, to }) => from < to)) return { ...deed, inputs };
    const moved = placeOf(state, 0, author, caret.anchor) - inputs[0]!.from;
    const there = inputs.map(({ from, to, text }) => ({
      from: from + moved,
      to: to + moved,
      text,
    }));
    return { ...deed, inputs: there };
  }

  begin({ inputs }: Keys): void {
    this.#inputs = inputs;
    this.#caret = null;
  }

  /** Says what no text field would do. */
  press(): string | null {
    const [{ from, to, text }, ...rest] = this.#inputs as [Input, ...Input[]];
    const [tab, caret] = [this.#tab, this.#caret];
    const moved = caret ? placeOf(tab.state, 0, tab.author, caret.anchor) - caret.was : 0;
    const input = { from: Math.max(0, from + moved), to: to + moved, text };
    const before = tab.text();
    const after = before.slice(0, input.from) + text + before.slice(input.to);
    if (before !== after) tab.press(input, caret !== null);
    for (const letter of before.slice(input.from, input.to)) this.gone.add(letter);
    const end = input.from + text.length;
    this.#caret = { anchor: caretAt(tab.state, 0, tab.author, end), was: from + text.length };
    this.#inputs = rest;
    return tab.text() === after ? null : `“${tab.text()}” and not “${after}”`;
  }
}

/** Plays two people, each at a tab, and says what came out wrong. */
function wrong(seed: number, undo: boolean): string | null {
  const dice = new Dice(seed);
  const wire = new Wire();
  const people = wire.tabs.map((tab) => new Person(tab));
  let typed = 0;
  const found = (what: string) => `seed ${seed}${undo ? ' with undo' : ''}: ${what}`;
  const seen = { take() {}, text: (author: number) => wire.tabs[author]!.text() };
  for (let i = 0; i < 120; i += 1) {
    const chance = dice.roll(1, 100);
    if (chance <= 40) wire.arrive(dice.roll(0, 1), dice.roll(1, 6));
    else if (chance <= 42) wire.break();
    else if (chance <= 46) wire.mend();
    else {
      const person = people[dice.roll(0, 1)]!;
      const unlike = person.busy ? person.press() : null;
      if (unlike) return found(unlike);
      const deed = nextDeed(dice, seen, typed, undo);
      // Most of the time they hear each other.
      const leaves = deed.kind === 'online' && !deed.online;
      if (people[deed.author]!.busy || (leaves && dice.chance(75))) continue;
      typed += lettersOf(deed);
      const [one, other] = [people[deed.author]!, people[1 - deed.author]!];
      if (deed.kind === 'keys') one.begin(dice.chance(50) ? one.beside(other, deed) : deed);
      else wire.tabs[deed.author]!.take(deed);
    }
  }
  for (const person of people) while (person.busy) person.press();
  wire.settle();
  const [ada, ben] = wire.tabs;
  for (const algorithm of [0, 1, 2]) {
    const [one, other] = [ada.text(algorithm), ben.text(algorithm)];
    if (one !== other) return found(`“${one}” against “${other}”`);
  }
  const runs = wire.tabs.map(({ player }) => JSON.stringify(player.branch.run));
  if (runs[0] !== runs[1]) return found('the tabs tell it differently');
  const { length } = ada.text();
  const gone = people[0]!.gone.union(people[1]!.gone);
  return undo || length === typed - gone.size ? null : found(`${length} letters of ${typed}`);
}

test('two who write in two tabs have one text and one run, whatever is late or lost', () => {
  const seeds = Array.from({ length: scaleRuns(250) }, (_, i) => i + 1);
  expect(seeds.map((seed) => wrong(seed, seed % 2 === 0)).filter(Boolean)).toEqual([]);
});

test('a word that somebody answers to while it is typed goes on where its author types', () => {
  const wire = new Wire();
  const [ada, ben] = wire.tabs;
  ben.press({ from: 0, to: 0, text: 'c' }, false);
  wire.arrive(0, 1);
  ada.press({ from: 1, to: 1, text: '!' }, false);
  wire.arrive(1, 1);
  ben.press({ from: 1, to: 1, text: 'a' }, true);
  wire.settle();
  expect([ada.text(), ben.text()]).toEqual(['ca!', 'ca!']);
});

test('what two have written travels with a link', async () => {
  const wire = new Wire();
  const [{ player }, ben] = wire.tabs;
  ben.press({ from: 0, to: 0, text: 'tea' }, false);
  wire.tabs[0].press({ from: 0, to: 0, text: 'jam ' }, false);
  wire.settle();
  ben.press({ from: 7, to: 7, text: '!' }, false);
  wire.settle();
  const link = createLinkParameters(player.branch, player.last, player.scenario.seed);
  const { timeline, branch, frame, notice } = await openLink(player.scenario, link);
  expect(notice).toBeNull();
  const { state } = getBranch(timeline, branch).frames[frame]!;
  expect(textOf(copyOf(state, 0, 1).doc)).toBe('jam tea!');
});

test('who loads the page anew has everything that the other has, and goes on', () => {
  const wire = new Wire();
  const [ada, ben] = wire.tabs;
  for (const [i, letter] of [...'back and forth'].entries()) {
    wire.tabs[i % 2]!.press({ from: i, to: i, text: letter }, false);
    wire.settle();
  }
  wire.reload(1);
  expect(wire.tabs[1]).not.toBe(ben);
  wire.tabs[1].press({ from: 14, to: 14, text: '!' }, false);
  wire.settle();
  expect([ada.text(), wire.tabs[1].text()]).toEqual(['back and forth!', 'back and forth!']);
});
