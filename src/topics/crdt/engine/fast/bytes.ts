/** Writer of variable-length integers (LEB128): seven bits per byte, least significant first. */
export class ByteWriter {
  #bytes = new Uint8Array(1024);
  length = 0;

  writeUint(value: number): void {
    let rest = value;
    while (rest >= 0x80) {
      this.#writeByte((rest % 0x80) | 0x80);
      rest = Math.floor(rest / 0x80);
    }
    this.#writeByte(rest);
  }

  /** Writes a signed integer in zigzag encoding, so that small magnitudes take few bytes. */
  writeInt(value: number): void {
    this.writeUint(value < 0 ? -2 * value - 1 : 2 * value);
  }

  writeBytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  toBytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.length);
  }

  #writeByte(value: number): void {
    this.#reserve(1);
    this.#bytes[this.length++] = value;
  }

  #reserve(count: number): void {
    if (this.length + count <= this.#bytes.length) return;
    const bytes = new Uint8Array(2 * (this.length + count));
    bytes.set(this.#bytes.subarray(0, this.length));
    this.#bytes = bytes;
  }
}

/** Reader of `ByteWriter` output. Throws on truncated input or an overlong integer. */
export class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  readUint(): number {
    let [value, scale] = [0, 1];
    for (;;) {
      const byte = this.#bytes[this.#at++];
      if (byte === undefined) throw new Error('These bytes end too early.');
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
      scale *= 0x80;
      if (scale > 2 ** 49) throw new Error('There is a number with no end in these bytes.');
    }
  }

  /** Reads an unsigned integer, and throws if it exceeds `max`. */
  readUintAtMost(max: number): number {
    const value = this.readUint();
    if (value > max)
      throw new Error(`There is a ${value} in these bytes, and the limit is ${max}.`);
    return value;
  }

  readInt(): number {
    const value = this.readUint();
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }

  readRemaining(): Uint8Array {
    return this.#bytes.subarray(this.#at);
  }
}
