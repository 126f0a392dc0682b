import { expect, test } from 'vitest';
import { createLinkParameters, openLink } from '#core/link.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { getBranch } from '#core/timeline.ts';
import { getText } from '../algorithm.ts';
import {
  countTypedCharacters,
  generateTypingAction,
  type TypingAction,
} from '../testing/drivers.ts';
import { SeededRandom } from '../testing/histories.ts';
import { Tab } from '../testing/two-tabs.ts';
import { anchorToOffset, offsetToAnchor, type TextInput } from './input.ts';
import { getReplica } from './references.ts';
import type { Anchor } from './types.ts';

type KeysAction = Extract<TypingAction, { kind: 'keys' }>;

/** Two tabs with FIFO queues between them, which are dropped when the connection breaks. */
class FakeLink {
  readonly tabs: [Tab, Tab];
  readonly #inFlight: string[][] = [[], []];
  #isConnected = true;

  constructor() {
    this.tabs = [this.#open(0), this.#open(1)];
  }

  #open(author: number): Tab {
    return new Tab(author, ['fugue', 'causal-tree', 'yata'], (message) => {
      if (this.#isConnected) this.#inFlight[1 - author]!.push(message);
    });
  }

  /** Replaces a tab by a new one, which gets the other's snapshot. */
  reload(author: 0 | 1): void {
    this.tabs[author] = this.#open(author);
    this.tabs[author].peer.receive(
      JSON.parse(JSON.stringify(this.tabs[1 - author]!.peer.snapshot)),
    );
  }

  /** Delivers up to `count` messages; returns whether there were any. */
  deliver(to: number, count: number): boolean {
    const arrived = this.#inFlight[to]!.splice(0, count);
    for (const message of arrived) this.tabs[to]!.peer.receive(JSON.parse(message));
    return arrived.length > 0;
  }

  break(): void {
    this.#isConnected = false;
    for (const queue of this.#inFlight) queue.length = 0;
  }

  reconnect(): void {
    if (this.#isConnected) return;
    this.#isConnected = true;
    for (const { peer } of this.tabs) peer.resync();
  }

  settle(): void {
    this.reconnect();
    for (const author of [0, 1] as const)
      this.tabs[author].perform({ kind: 'online', author, online: true });
    while (this.deliver(0, 1) || this.deliver(1, 1));
  }
}

/** Simulated user who types one key at a time, at a caret that follows remote edits. */
class Typist {
  readonly #tab: Tab;
  readonly deletedCharacters = new Set<string>();
  #inputs: readonly TextInput[] = [];
  #caret: { readonly anchor: Anchor; readonly was: number } | null = null;

  constructor(tab: Tab) {
    this.#tab = tab;
  }

  get isBusy(): boolean {
    return this.#inputs.length > 0;
  }

  /** Moves keystrokes to the other typist's caret, as far as this replica can resolve it. */
  moveToCaret(other: Typist, { inputs, ...action }: KeysAction): KeysAction {
    const { state, author } = this.#tab;
    const caret = other.#caret;
    if (!caret || inputs.some(({ from, to }) => from < to)) return { ...action, inputs };
    const moved = anchorToOffset(state, 0, author, caret.anchor) - inputs[0]!.from;
    const there = inputs.map(({ from, to, text }) => ({
      from: from + moved,
      to: to + moved,
      text,
    }));
    return { ...action, inputs: there };
  }

  begin({ inputs }: KeysAction): void {
    this.#inputs = inputs;
    this.#caret = null;
  }

  /** Presses the next key; returns a message if the result differs from a text field's. */
  press(): string | null {
    const [{ from, to, text }, ...rest] = this.#inputs as [TextInput, ...TextInput[]];
    const [tab, caret] = [this.#tab, this.#caret];
    const moved = caret ? anchorToOffset(tab.state, 0, tab.author, caret.anchor) - caret.was : 0;
    const input = { from: Math.max(0, from + moved), to: to + moved, text };
    const before = tab.text();
    const after = before.slice(0, input.from) + text + before.slice(input.to);
    if (before !== after) tab.press(input, caret !== null);
    for (const letter of before.slice(input.from, input.to)) this.deletedCharacters.add(letter);
    const end = input.from + text.length;
    this.#caret = {
      anchor: offsetToAnchor(tab.state, 0, tab.author, end),
      was: from + text.length,
    };
    this.#inputs = rest;
    return tab.text() === after ? null : `“${tab.text()}” and not “${after}”`;
  }
}

/** Runs two random typists in two tabs, and describes the first failure. */
function findFailure(seed: number, undo: boolean): string | null {
  const random = new SeededRandom(seed);
  const link = new FakeLink();
  const people = link.tabs.map((tab) => new Typist(tab));
  let typed = 0;
  const formatFailure = (message: string) => `seed ${seed}${undo ? ' with undo' : ''}: ${message}`;
  const view = { perform() {}, text: (author: number) => link.tabs[author]!.text() };
  for (let i = 0; i < 120; i += 1) {
    const chance = random.nextInt(1, 100);
    if (chance <= 40) link.deliver(random.nextInt(0, 1), random.nextInt(1, 6));
    else if (chance <= 42) link.break();
    else if (chance <= 46) link.reconnect();
    else {
      const person = people[random.nextInt(0, 1)]!;
      const mismatch = person.isBusy ? person.press() : null;
      if (mismatch) return formatFailure(mismatch);
      const action = generateTypingAction(random, view, typed, undo);
      // Authors stay online most of the time.
      const leaves = action.kind === 'online' && !action.online;
      if (people[action.author]!.isBusy || (leaves && random.chance(75))) continue;
      typed += countTypedCharacters(action);
      const [one, other] = [people[action.author]!, people[1 - action.author]!];
      if (action.kind === 'keys')
        one.begin(random.chance(50) ? one.moveToCaret(other, action) : action);
      else link.tabs[action.author]!.perform(action);
    }
  }
  for (const person of people) while (person.isBusy) person.press();
  link.settle();
  const [ada, ben] = link.tabs;
  for (const algorithm of [0, 1, 2]) {
    const [one, other] = [ada.text(algorithm), ben.text(algorithm)];
    if (one !== other) return formatFailure(`“${one}” against “${other}”`);
  }
  const runs = link.tabs.map(({ player }) => JSON.stringify(player.branch.run));
  if (runs[0] !== runs[1]) return formatFailure('the tabs tell it differently');
  const { length } = ada.text();
  const deletedCharacters = new Set([
    ...people[0]!.deletedCharacters,
    ...people[1]!.deletedCharacters,
  ]);
  return undo || length === typed - deletedCharacters.size
    ? null
    : formatFailure(`${length} letters of ${typed}`);
}

test('two tabs converge on one text and one run despite delayed and lost messages', () => {
  const seeds = Array.from({ length: scaleRuns(250) }, (_, i) => i + 1);
  expect(seeds.map((seed) => findFailure(seed, seed % 2 === 0)).filter(Boolean)).toEqual([]);
});

test('a word continues at its author’s caret after a remote insertion behind its prefix', () => {
  const link = new FakeLink();
  const [ada, ben] = link.tabs;
  ben.press({ from: 0, to: 0, text: 'c' }, false);
  link.deliver(0, 1);
  ada.press({ from: 1, to: 1, text: '!' }, false);
  link.deliver(1, 1);
  ben.press({ from: 1, to: 1, text: 'a' }, true);
  link.settle();
  expect([ada.text(), ben.text()]).toEqual(['ca!', 'ca!']);
});

test('a shared session is restored from a link', async () => {
  const wire = new FakeLink();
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
  expect(getText(getReplica(state, 0, 1).doc)).toBe('jam tea!');
});

test('a reloaded tab recovers all edits from its peer, and can continue', () => {
  const link = new FakeLink();
  const [ada, ben] = link.tabs;
  for (const [i, letter] of [...'back and forth'].entries()) {
    link.tabs[i % 2]!.press({ from: i, to: i, text: letter }, false);
    link.settle();
  }
  link.reload(1);
  expect(link.tabs[1]).not.toBe(ben);
  link.tabs[1].press({ from: 14, to: 14, text: '!' }, false);
  link.settle();
  expect([ada.text(), link.tabs[1].text()]).toEqual(['back and forth!', 'back and forth!']);
});
