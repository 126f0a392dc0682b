import { readdirSync, readFileSync } from 'node:fs';
import { readRecording } from '#core/testing/recorded.ts';

/** Folder of the scripts and traces that were recorded on etcd’s library. */
const FOLDER = new URL('../../../compared/etcd/', import.meta.url);

/** Names of the recorded scripts, without extension. */
export const SCRIPT_NAMES: readonly string[] = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.txt'))
  .map((file) => file.slice(0, -'.txt'.length))
  .sort();

/** Names of the recorded traces, without extension; the first is the short one. */
export const TRACE_NAMES = ['trace', 'long-trace-1', 'long-trace-2', 'long-trace-3'] as const;

export const readRecordedScript = (name: string): string =>
  readRecording(new URL(`${name}.txt`, FOLDER));

/** Returns a trace's gzipped bytes. */
export const readRecordedTrace = (name: (typeof TRACE_NAMES)[number]): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`${name}.ndjson.gz`, FOLDER)));
