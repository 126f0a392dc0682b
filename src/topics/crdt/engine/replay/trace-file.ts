import { decodeText } from '#core/decode-text.ts';
import { gunzipFile } from '#core/gunzip.ts';
import { describeExcess } from '#core/size-limit.ts';
import { BadTrace, compileTrace, MAX_TRACE_BYTES, type Trace } from './trace.ts';

/**
 * Parses a trace's JSON file, gzipped or not. Throws `BadTrace`, or `BadInput` for its compression
 * or encoding.
 */
export function parseTrace(bytes: Uint8Array): Trace {
  if (bytes.length > MAX_TRACE_BYTES)
    throw new BadTrace(describeExcess('The trace', bytes.length, MAX_TRACE_BYTES));
  const text = decodeText(gunzipFile(bytes, 'The trace', MAX_TRACE_BYTES), 'The trace');
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new BadTrace(`The trace is not JSON: ${(error as Error).message}.`);
  }
  return compileTrace(value);
}
