import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import type { SharedBranch } from '../../../../player/shared-branch.ts';
import type { StageController } from '../../../../player/stage.ts';
import { sessionEngine } from '../../engine/session/engine.ts';
import { Peer } from '../../engine/session/peer.ts';
import { type Entry, runOf } from '../../engine/session/shared.ts';
import { type SessionState, sessionActions } from '../../engine/session/types.ts';
import { haveAll } from '../../engine/session/words.ts';
import { writingScenarios } from '../../writing-scenarios.ts';
import type { Connect, Wire } from './wires.ts';

const spoken = v.variant('type', [
  /** Somebody wants to come in. */
  v.strictObject({ type: v.literal('join') }),
  /** The frame at which the text began. */
  v.strictObject({
    type: v.literal('begin'),
    scenario: v.string(),
    deviations: v.array(v.strictObject({ at: nonNegativeInteger, action: sessionActions })),
    frame: nonNegativeInteger,
    /** What has been written since, for `Peer`. */
    all: v.unknown(),
  }),
  /** The text itself, for `Peer`. */
  v.strictObject({ type: v.literal('text'), said: v.unknown() }),
  /** It is over for whoever hears this. */
  v.strictObject({ type: v.literal('leave') }),
]);
const message = v.strictObject({ from: v.string(), to: v.nullable(v.string()), spoken });

type Beginning = Extract<v.InferOutput<typeof spoken>, { type: 'begin' }>;

interface Figure {
  play(): StageController;
  state(): SessionState;
}

/** A text that Ada writes where it was begun, and Ben wherever he came in last. */
export class Sharing {
  readonly #me = crypto.getRandomValues(new Uint32Array(2)).join('-');
  readonly #figure: Figure;
  readonly #wires = new Set<Wire>();
  #other: { readonly name: string; readonly wire: Wire } | null = null;
  #together = $state.raw<SharedBranch | null>(null);
  #peer: Peer | null = null;
  /** Who writes here, once there is somebody else. */
  author = $state<number | null>(null);
  /** The switch. */
  online = $state(true);
  /** How often somebody has come in. */
  met = $state(0);
  /** Why it is over, in a sentence. */
  notice = $state('');

  constructor(figure: Figure) {
    this.#figure = figure;
  }

  /** Whether what is typed at the frame that is shown is typed for both. */
  get here(): boolean {
    return this.#together?.isAtEnd ?? false;
  }

  /** Whether the reader has taken another text in the meantime. */
  get over(): boolean {
    return this.#together?.isDetached ?? false;
  }

  /**
   * Lets in whoever comes over a wire, or with `join` comes in over it. What it returns takes the wire
   * away again, unless somebody is there.
   */
  connect(connect: Connect, join = false): () => void {
    this.notice = join ? 'Waiting for the place where this text was begun.' : '';
    const wire = connect({
      hear: (said) => this.#hear(wire, said),
      open: () => {
        if (this.#other?.wire === wire) this.#peer?.meet();
        else if (join) this.#knock(wire);
      },
      lost: () => {
        if (this.#other?.wire === wire)
          this.#end('The other device is out of reach. What you write stays here.');
      },
    });
    this.#wires.add(wire);
    return () => {
      if (this.#other?.wire !== wire && this.#wires.delete(wire)) wire.close();
    };
  }

  /** Until somebody opens, who may come a moment later. */
  #knock(wire: Wire): void {
    if (this.#other || !this.#wires.has(wire)) return;
    this.#say(wire, null, { type: 'join' });
    setTimeout(() => this.#knock(wire), 1000);
  }

  #say(wire: Wire, to: string | null, said: Readonly<Record<string, unknown>>): void {
    wire.say({ from: this.#me, to, spoken: said });
  }

  #hear(wire: Wire, heard: unknown): void {
    const parsed = v.safeParse(message, heard);
    if (!parsed.success) return;
    const { from, to, spoken: said } = parsed.output;
    // In a room everybody hears everything.
    if (from === this.#me || (to !== null && to !== this.#me)) return;
    const known = from === this.#other?.name;
    if (said.type === 'join' && this.author !== 1) this.#admit(wire, from);
    if (said.type === 'begin' && !this.#other)
      this.#enter(wire, from, said).catch((error) => this.#refuse(error));
    if (said.type === 'leave' && known)
      this.#end('This text is no longer written together. What you write stays here.');
    if (said.type !== 'text') return;
    if (known) this.#take(said.said);
    // Ben was here before, and has come in elsewhere since.
    else if (this.author === 0) this.#say(wire, from, { type: 'leave' });
  }

  async #admit(wire: Wire, name: string): Promise<void> {
    // It has knocked twice.
    if (this.#other?.name === name) return;
    if (this.#other) this.#say(this.#other.wire, this.#other.name, { type: 'leave' });
    this.#other = { name, wire };
    if (!this.#peer) await this.#begin(0);
    this.#say(wire, name, { type: 'begin', ...this.#together!.start, all: this.#peer!.all });
    this.met += 1;
  }

  async #enter(
    wire: Wire,
    name: string,
    { scenario, deviations, frame, all }: Beginning,
  ): Promise<void> {
    const found = writingScenarios.find(({ id }) => id === scenario);
    this.#other = { name, wire };
    if (!found) throw new RangeError(`there is no “${scenario}” here.`);
    await this.#figure.play().open(found, deviations, frame);
    await this.#begin(1);
    this.#take(all);
    this.#peer?.meet();
    this.met += 1;
  }

  /** From where both have the same. */
  async #begin(author: number): Promise<void> {
    const play = this.#figure.play();
    const { online } = this.#figure.state();
    for (const [who, is] of online.entries())
      if (!is) play.act({ type: 'online', author: who, online: true });
    if (online.every(Boolean) && !haveAll(this.#figure.state()))
      play.act({ type: 'sync', between: [0, 1] });
    if (!haveAll(this.#figure.state())) play.playToEnd('end');
    const together = await play.createSharedBranch!();
    const begun: SessionState = together.lastFrame.state;
    this.#peer = new Peer({
      author,
      state: () => together.lastFrame.state,
      show: (feeds) => together.setActions(runOf(begun, feeds)),
      send: (said) => {
        const { name, wire } = this.#other!;
        this.#say(wire, name, { type: 'text', said });
      },
    });
    this.#together = together;
    this.author = author;
  }

  #take(said: unknown): void {
    try {
      this.#peer?.hear(said);
    } catch (error) {
      this.#refuse(error as Error);
    }
  }

  #refuse({ message }: Error): void {
    this.#end(`What came in does not fit this text: ${message}`);
  }

  /** `on` without a pause since the last. What may not be done is refused by the figure. */
  write(action: Entry['action'], on = false): void {
    if (sessionEngine.refusalReason(this.#figure.state(), action) !== null)
      this.#figure.play().act(action);
    else this.#peer!.write(action, on);
  }

  switch(online: boolean): void {
    this.online = online;
    this.#peer?.connect(online);
  }

  /** Both go on alone, each with what is there. */
  leave(): void {
    if (this.#other) this.#say(this.#other.wire, this.#other.name, { type: 'leave' });
    this.#end('');
  }

  #end(notice: string): void {
    for (const wire of this.#wires) wire.close();
    this.#wires.clear();
    this.#other = this.#peer = this.#together = this.author = null;
    this.online = true;
    this.notice = notice;
  }
}
