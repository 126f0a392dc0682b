/** STUN message to step through, and its short-term password (`null` if unknown). */
export interface InspectorConfig {
  /** Bytes in hexadecimal. */
  readonly message: string;
  readonly password: string | null;
}

export interface InspectorState {
  readonly config: InspectorConfig;
  /** The bytes as they are now, in hexadecimal. */
  readonly message: string;
  /** Index of the selected field; −1 before the first. */
  readonly field: number;
  /** Number of bytes of the selected XORed field that have been unmasked. */
  readonly unmaskedBytes: number;
  /** Index of the bit that the reader flipped; `null` for none. */
  readonly flippedBit: number | null;
}

export type InspectorEvent =
  | { readonly kind: 'field'; readonly field: number }
  | { readonly kind: 'uncover'; readonly field: number; readonly byte: number }
  | { readonly kind: 'flip'; readonly bit: number };
