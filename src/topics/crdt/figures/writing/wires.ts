import { createSender } from '../../../../player/room.ts';

/** What two places talk over. All that is heard is in its order; what is said while it is broken is lost. */
export interface Wire {
  say(message: unknown): void;
  close(): void;
}

export type Connect = (ends: {
  hear(message: unknown): void;
  /** It works, for the first time or again. */
  open(): void;
  /** It will never work again. */
  lost(): void;
}) => Wire;

/** Between the tabs of one browser. */
export const tabs =
  (name: string): Connect =>
  ({ hear, open }) => {
    const channel = new BroadcastChannel(`lockstep ${name}`);
    channel.onmessage = ({ data }) => hear(JSON.parse(data));
    queueMicrotask(open);
    return {
      say: (message) => channel.postMessage(JSON.stringify(message)),
      close: () => channel.close(),
    };
  };

/** Through the computer that the page comes from. */
export const room =
  (name: string, key: string): Connect =>
  ({ hear, open }) => {
    const events = new EventSource(`/rooms/${name}`);
    events.onmessage = ({ data }) => hear(JSON.parse(data));
    events.onopen = open;
    return { say: createSender(name, key), close: () => events.close() };
  };
