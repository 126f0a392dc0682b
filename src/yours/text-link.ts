import { MAX_RUN_TEXT } from '../lab/link.ts';
import { packText, unpackText } from '../lab/packed-text.ts';
import { pageAddress } from '../player/address.ts';

/** In bytes: a deflated text may grow to many times its size. */
const MOST = 4e6;

/** A text that an address holds, and the kind that it is read as, if one was chosen. */
export interface LinkedText {
  readonly text: string;
  readonly as: string | null;
}

/** After `#`, so that no server gets it. */
export function linkTo({ text, as }: LinkedText): URL {
  const address = pageAddress();
  address.hash = new URLSearchParams({ ...(as && { as }), text: packText(text) }).toString();
  return address;
}

/** Whether mail clients and chats keep a link whole. */
export const isShort = (link: URL): boolean => link.hash.length <= MAX_RUN_TEXT;

/** The text that this page's address holds, or `null`. Throws an `Error` in words. */
export function linkedText(): LinkedText | null {
  const parameters = new URLSearchParams(pageAddress().hash.slice(1));
  const packed = parameters.get('text');
  if (packed === null) return null;
  try {
    return { text: unpackText(packed, MOST), as: parameters.get('as') };
  } catch {
    throw new Error('The text in this link is damaged or cut short.');
  }
}
