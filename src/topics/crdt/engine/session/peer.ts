import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import { type Entry, entrySchema, type Feed, withNext } from './shared.ts';
import type { SessionState } from './types.ts';

const message = v.variant('type', [
  /** The wish to be told everything. */
  v.strictObject({ type: v.literal('ask') }),
  /** All feeds together, since what one says can be about another. */
  v.strictObject({
    type: v.literal('all'),
    feeds: v.array(v.strictObject({ keys: nonNegativeInteger, entries: v.array(entrySchema) })),
  }),
  /** One change: a new entry of a feed, or its last one as it is by now. */
  v.strictObject({
    type: v.literal('key'),
    author: nonNegativeInteger,
    keys: nonNegativeInteger,
    at: nonNegativeInteger,
    entry: entrySchema,
  }),
]);

interface Place {
  /** Whose keys are pressed here. */
  readonly author: number;
  /** With all that is known here. */
  state(): SessionState;
  /** Throws where something may not be done, and then nothing changes. */
  show(feeds: readonly Feed[]): void;
  send(message: unknown): void;
}

/**
 * One place where a text is written, and what it tells the other. Messages may be lost, as long as
 * those that arrive keep their order: who has missed one asks for everything.
 */
export class Peer {
  readonly #place: Place;
  #feeds: readonly Feed[];
  #online = true;

  constructor(place: Place) {
    this.#place = place;
    this.#feeds = place.state().config.authors.map(() => ({ keys: 0, entries: [] }));
  }

  #set(feeds: readonly Feed[]): void {
    this.#place.show(feeds);
    this.#feeds = feeds;
  }

  /** Everything that is known here, as a message. */
  get all() {
    return { type: 'all', feeds: this.#feeds } as const;
  }

  /** `on` without a pause since the last. */
  write(action: Entry['action'], on = false): void {
    const { author } = action;
    const feed = withNext(this.#place.state(), this.#feeds, action, on);
    this.#set(this.#feeds.with(author, feed));
    const { keys, entries } = feed;
    const at = entries.length - 1;
    if (this.#online) this.#place.send({ type: 'key', author, keys, at, entry: entries[at] });
  }

  /** Gives and asks for everything, as at the start and after a connection was lost. */
  meet(): void {
    if (!this.#online) return;
    this.#place.send(this.all);
    this.#place.send({ type: 'ask' });
  }

  /** Its switch. Who comes back is online for the others as soon as one of them is heard. */
  connect(online: boolean): void {
    const { author } = this.#place;
    if (!online && this.#place.state().online[author])
      this.write({ type: 'online', author, online });
    this.#online = online;
    this.meet();
  }

  /** Throws where somebody has sent what is no message, or may not be done. */
  hear(said: unknown): void {
    if (!this.#online) return;
    const heard = v.parse(message, said);
    if (heard.type === 'ask') this.#place.send(this.all);
    if (heard.type === 'all') this.#takeAll(heard.feeds);
    if (heard.type === 'key') {
      const { author, keys, at, entry } = heard;
      const known = this.#feeds[author];
      if (!known) throw new RangeError(`There is no author ${author} here.`);
      const feed: Feed = { keys, entries: [...known.entries.slice(0, at), entry] };
      if (keys === known.keys + 1) this.#set(this.#feeds.with(author, feed));
      else if (keys > known.keys) this.#place.send({ type: 'ask' });
    }
    const { author } = this.#place;
    if (heard.type !== 'ask' && !this.#place.state().online[author])
      this.write({ type: 'online', author, online: true });
  }

  #takeAll(feeds: readonly Feed[]): void {
    const newer = this.#feeds.map((known, author) => {
      const feed = feeds[author];
      return feed && feed.keys > known.keys ? feed : known;
    });
    if (newer.some((feed, author) => feed !== this.#feeds[author])) this.#set(newer);
  }
}
