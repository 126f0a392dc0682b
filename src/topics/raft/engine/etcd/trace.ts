import * as v from 'valibot';
import { InvalidRecording } from './script.ts';

const text = v.string();
const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const lineSchema = v.object({
  event: v.object({
    name: text,
    nid: text,
    state: v.object({ term: number, vote: text, commit: number }),
    role: text,
    log: number,
    conf: v.tuple([v.array(text), v.array(text)]),
    msg: v.optional(
      v.object({
        type: text,
        term: number,
        from: text,
        to: text,
        entries: number,
        logTerm: number,
        index: number,
        commit: number,
        reject: v.boolean(),
        rejectHint: number,
      }),
    ),
    prop: v.optional(
      v.object({
        cc: v.optional(
          v.object({
            changes: v.optional(v.array(v.object({ nid: text, action: text }))),
            newconf: v.optional(v.array(text)),
          }),
        ),
      }),
    ),
  }),
});

/**
 * Event of etcd’s state trace. `nid` is the node ID, `log` its last index, `prop.cc` a
 * configuration change.
 */
export interface TraceEvent extends Readonly<v.InferOutput<typeof lineSchema>['event']> {
  /** Line in the file, from 1. */
  readonly line: number;
}

/**
 * Parses etcd’s ndjson state trace, one event per line. Throws `InvalidRecording` with the line
 * number.
 */
export function* readTrace(source: string): Generator<TraceEvent> {
  for (let from = 0, line = 1; from < source.length; line += 1) {
    const end = source.indexOf('\n', from);
    const row = source.slice(from, end < 0 ? undefined : end);
    if (row.trim() !== '') yield { ...readEvent(row, line), line };
    from = end < 0 ? source.length : end + 1;
  }
}

function readEvent(row: string, line: number) {
  let value: unknown;
  try {
    value = JSON.parse(row);
  } catch {
    throw new InvalidRecording(`Line ${line} is no JSON: “${row.slice(0, 60)}”.`);
  }
  const read = v.safeParse(lineSchema, value);
  if (read.success) return read.output.event;
  const [{ message: issue, path }] = read.issues;
  const where = path?.map(({ key }) => String(key)).join('.') ?? 'event';
  throw new InvalidRecording(`Line ${line} is no event of a trace: at ${where}, ${issue}.`);
}
