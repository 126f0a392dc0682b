/** Growable list of 32-bit integers that converts to a typed array without a long pause. */
export class Int32List {
  #numbers = new Int32Array(1024);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  push(number: number): void {
    if (this.#length === this.#numbers.length) {
      const larger = new Int32Array(2 * this.#length);
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    this.#numbers[this.#length] = number;
    this.#length += 1;
  }

  /** Returns a copy trimmed to `length`. */
  toArray(): Int32Array {
    return this.#numbers.slice(0, this.#length);
  }
}
