import type { SlicedTask } from '#core/slices.ts';
import type { ReplayResult } from './replay.ts';

export interface ReplayReport {
  /**
   * Number of edits in the trace, as published benchmarks count them; one may span several
   * characters.
   */
  readonly operations: number;
  readonly milliseconds: number;
  readonly operationsPerSecond: number;
  /** Length of the final text, in code points. */
  readonly length: number;
  /** Hex digest of the final text as UTF-8; `null` without WebCrypto, which needs HTTPS. */
  readonly sha256: string | null;
  /** Whether all replicas ended with the trace's `endContent`. */
  readonly matches: boolean;
  /** Saved size of the document, without its visible text. */
  readonly metadataBytes: number;
}

/** Wraps a task to also return its running time, excluding the pauses between slices. */
export function* measureTask<Progress, Result>(
  work: SlicedTask<Progress, Result>,
  now: () => number,
): SlicedTask<Progress, { readonly result: Result; readonly milliseconds: number }> {
  let milliseconds = 0;
  for (;;) {
    const startMs = now();
    const next = work.next();
    milliseconds += now() - startMs;
    if (next.done) return { result: next.value, milliseconds };
    yield next.value;
  }
}

export async function createReport(
  result: ReplayResult,
  milliseconds: number,
): Promise<ReplayReport> {
  const { trace, replicas } = result;
  const texts = replicas.map((copy) => copy.text());
  const operations = trace.editCount;
  return {
    operations,
    milliseconds: Number(milliseconds.toFixed(3)),
    operationsPerSecond: Math.round((operations * 1000) / Math.max(milliseconds, 1e-3)),
    length: replicas[0]!.length,
    sha256: await sha256(texts[0] ?? ''),
    matches: texts.every((text) => text === trace.endContent),
    metadataBytes: result.metadataBytes(),
  };
}

async function sha256(text: string): Promise<string | null> {
  const { subtle } = globalThis.crypto;
  if (!subtle) return null;
  const digest = await subtle.digest('SHA-256', new TextEncoder().encode(text));
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
}
