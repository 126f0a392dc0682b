import { gunzipSync } from 'fflate';
import { formatInteger } from '../../lab/format.ts';
import type { SlicedTask } from '../../lab/slices.ts';
import { Unreadable } from '../../reading/reading.ts';
import { cleanTextSliced, decodeText } from '../../reading/text.ts';
import { type Run, scriptRun } from './engine/etcd/moments.ts';
import { NoScript } from './engine/etcd/script.ts';
import { traceRun } from './engine/etcd/traced.ts';
import type { BrokenRule } from './engine/types.ts';

/** In bytes, unpacked: ten times as long as the trace that comes with etcd. */
const LIMIT = 20_000_000;
/** Some twenty times as long as its longest script. */
const LONGEST_SCRIPT = 1_000_000;

/** Throws `Unreadable` where a file is larger than is read. A run is followed from its first line on. */
export function assertLength(bytes: number): void {
  if (bytes <= LIMIT) return;
  const [has, most] = [bytes, LIMIT].map((size) => `${formatInteger(Math.round(size / 1e6))} MB`);
  throw new Unreadable(
    `The run has ${has}, and ${most} are read at most. Its beginning is enough, up to the moment that matters.`,
  );
}

/**
 * Plays what etcd’s Raft has recorded, and compares: a scripted run, or a trace of real servers,
 * gzipped or not. Reports the steps that are compared. Throws `NoScript`, with the line where there
 * is one, or `Unreadable`.
 */
export function* recordedRun(
  bytes: Uint8Array,
  broken: BrokenRule | null = null,
): SlicedTask<number, Run> {
  const source = yield* textOf(bytes);
  if (source.trimStart().startsWith('{')) return yield* traceRun(source, broken);
  if (source.length > LONGEST_SCRIPT) throw new NoScript('That is too long for a scripted run.');
  const run = yield* scriptRun(source, broken);
  if (run.compared === 0) throw new NoScript('There is no command in it, and no event.');
  return run;
}

/** The text of a file without what editors and loggers have added; each line keeps its number. */
function* textOf(bytes: Uint8Array): SlicedTask<number, string> {
  const plain = bytes[0] === 0x1f && bytes[1] === 0x8b ? inflate(bytes) : bytes;
  assertLength(plain.length);
  const work = cleanTextSliced(decodeText(plain));
  let step = work.next();
  for (; !step.done; step = work.next()) yield 0;
  const lines: string[] = [];
  for (const { number, text } of step.value.lines) {
    while (lines.length < number - 1) lines.push('');
    lines.push(text);
  }
  return lines.join('\n');
}

/** A gzip file ends with the length of what is in it. */
function inflate(bytes: Uint8Array): Uint8Array {
  const size =
    bytes.length < 18
      ? 0
      : new DataView(bytes.buffer, bytes.byteOffset).getUint32(bytes.length - 4, true);
  assertLength(size);
  try {
    return gunzipSync(bytes, { out: new Uint8Array(size) });
  } catch (error) {
    throw new NoScript(`It begins as gzip does, and is none: ${(error as Error).message}.`);
  }
}
