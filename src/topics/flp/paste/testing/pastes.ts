import { readdirSync } from 'node:fs';
import { loadRecording, readRecording } from '#core/testing/recorded.ts';

/** Result of an independent search; `pastes/README.md` has the meaning of the fields. */
export interface Truth {
  readonly fate: string;
  readonly who?: readonly number[];
  readonly line?: number;
  readonly steps?: number;
  readonly configurations?: number;
}

export interface PastedProtocol {
  readonly id: string;
  readonly text: string;
  readonly truth: Truth;
}

const FOLDER = new URL('pastes/', import.meta.url);

export const PASTED_PROTOCOLS: readonly PastedProtocol[] = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.json'))
  .map((name) => {
    const { id, truth } = loadRecording<Omit<PastedProtocol, 'text'>>(new URL(name, FOLDER));
    return { id, truth, text: readRecording(new URL(`${id}.txt`, FOLDER)) };
  });
