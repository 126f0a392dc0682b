/** Internal error for malformed STUN bytes; `decode` catches it and returns a failure. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
  /** Bytes from the beginning of the message. */
  readonly offset: number;

  constructor(offset: number, reason: string) {
    super(reason);
    this.offset = offset;
  }
}

/** `1 byte`, `2 bytes`. */
export function formatByteCount(count: number): string {
  return count === 1 ? '1 byte' : `${count} bytes`;
}
