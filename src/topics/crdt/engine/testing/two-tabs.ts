import { Player } from '../../../../player/player.svelte.ts';
import { SharedBranch } from '../../../../player/shared-branch.ts';
import { writingScenarios } from '../../writing-scenarios.ts';
import { textOf } from '../algorithm.ts';
import { editOf, type Input } from '../session/input.ts';
import { Peer } from '../session/peer.ts';
import { copyOf } from '../session/places.ts';
import { type Entry, runOf } from '../session/shared.ts';
import type { AlgorithmId, SessionState } from '../session/types.ts';
import type { Deed, Desk } from './person.ts';

const blank = writingScenarios.find(({ id }) => id === 'blank')!;

/** A tab in which one of two authors writes, as the page has it. */
export class Tab {
  readonly author: number;
  readonly player: Player;
  readonly #together: SharedBranch;
  readonly peer: Peer;
  online = true;

  constructor(author: number, algorithms: readonly AlgorithmId[], send: (message: string) => void) {
    this.author = author;
    const config = { ...blank.config, algorithms };
    this.player = new Player({ scenario: { ...blank, config } });
    this.#together = new SharedBranch(this.player);
    const begun = this.state;
    this.peer = new Peer({
      author,
      state: () => this.state,
      show: (feeds) => this.#together.setActions(runOf(begun, feeds)),
      send: (message) => send(JSON.stringify(message)),
    });
  }

  get state(): SessionState {
    return this.#together.lastFrame.state;
  }

  text(algorithm = 0): string {
    return textOf(copyOf(this.state, algorithm, this.author).doc);
  }

  /** `on` without a pause since the last. */
  press(input: Input, on: boolean): void {
    this.peer.write(editOf(this.state, 0, this.author, input), on);
  }

  take(deed: Deed): void {
    const { author } = this;
    if (deed.kind === 'online') {
      if (deed.online !== this.online) this.peer.connect(deed.online);
      this.online = deed.online;
    } else if (deed.kind === 'keys') {
      for (const [i, input] of deed.inputs.entries()) this.press(input, i > 0);
    } else {
      const action: Entry['action'] = { type: deed.kind, author };
      if (blank.engine.refusalReason(this.state, action) === null) this.peer.write(action);
    }
  }
}

/** The same two tabs as a desk, where everything arrives at once. */
export class TabsDesk implements Desk {
  readonly #tabs: readonly Tab[];
  readonly #sent: (readonly [to: number, message: string])[] = [];

  constructor(algorithm: AlgorithmId) {
    this.#tabs = [0, 1].map(
      (author) => new Tab(author, [algorithm], (message) => this.#sent.push([1 - author, message])),
    );
  }

  take(deed: Deed): void {
    this.#tabs[deed.author]!.take(deed);
    for (let next = this.#sent.shift(); next; next = this.#sent.shift())
      this.#tabs[next[0]]!.peer.hear(JSON.parse(next[1]));
  }

  text(author: number): string {
    return this.#tabs[author]!.text();
  }
}
