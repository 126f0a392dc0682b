import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../lab/slices.ts';
import { KEPT, keptScript, sharedTrace, WITHOUT_SCRIPTS } from './engine/etcd/testing/scripts.ts';
import type { BrokenRule } from './engine/types.ts';
import { recordedRun } from './recorded-run.ts';

const bytesOf = (text: string) => new TextEncoder().encode(text);
const played = (bytes: Uint8Array, broken: BrokenRule | null = null) =>
  runToEnd(recordedRun(bytes, broken));

/** The first 300 events of etcd’s own trace of ten servers. */
const kept = new Uint8Array(readFileSync(`${KEPT}/trace.ndjson.gz`));
const lines = new TextDecoder().decode(gunzipSync(kept)).split('\n');
const shared = sharedTrace();
if (!shared) console.warn(WITHOUT_SCRIPTS);

describe('a trace of real servers', () => {
  test('has the same answers and the same states at every event', () => {
    expect(played(kept)).toMatchObject({ compared: 300, partings: [] });
  });

  test.skipIf(!shared)('the whole of it, too', () => {
    expect(played(shared!)).toMatchObject({ compared: 4_888, partings: [] });
  });

  /** Which no script does. */
  test('notices a follower that cuts its log at every message', () => {
    expect(played(kept, 'cut-every-time').partings[0]).toMatchObject({ line: 268 });
  });

  test.each([
    ['"type":"MsgVoteResp","term":2,"from":"5"', '"type":"MsgVoteResp","term":3,"from":"5"', 88],
    [
      '"Ready","nid":"2","state":{"term":2,"vote":"2","commit":6},"role":"StateLeader","log":7',
      '"Ready","nid":"2","state":{"term":2,"vote":"2","commit":7},"role":"StateLeader","log":7',
      149,
    ],
  ])('that was changed from %s is found out', (from, to, line) => {
    const text = lines.join('\n');
    expect(text).toContain(from);
    expect(played(bytesOf(text.replace(from, to))).partings[0]).toMatchObject({ line });
  });

  test.each([
    [[...lines.slice(0, 3), '{"event":'], 'Line 4 is no JSON: “{"event":”.'],
    [[lines[0]!, '{"level":"debug"}'], 'Line 2 is no event of a trace: at event'],
    [lines.slice(75, 80), 'Line 1: server 2 has not begun yet.'],
  ])('with a wrong line is refused, and the line named', (wrong, words) => {
    expect(() => played(bytesOf(wrong.join('\n')))).toThrow(words);
  });
});

describe('a run as editors and loggers save it', () => {
  const script = keptScript('campaign');
  test.each([
    ['with the line ends of Windows', bytesOf(script.replaceAll('\n', '\r\n'))],
    ['in UTF-16', new Uint8Array(Buffer.from(`\ufeff${script}`, 'utf16le'))],
    ['in a fence of Markdown', bytesOf(`\`\`\`\n${script}\n\`\`\``)],
    ['with blanks at the ends of lines', bytesOf(script.replaceAll('\n', ' \n'))],
  ])('%s', (_, bytes) => {
    expect(played(bytes)).toMatchObject({
      compared: played(bytesOf(script)).compared,
      partings: [],
    });
  });

  test('a container’s log wraps each line of a trace', () => {
    const wrapped = lines
      .filter(Boolean)
      .map((line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' }));
    expect(played(bytesOf(wrapped.join('\n')))).toMatchObject({ compared: 300, partings: [] });
  });
});

test('a file that is too large is refused with its size', () => {
  expect(() => played(new Uint8Array(21_000_000))).toThrow(/21 MB, and 20 MB are read at most/);
});

describe('a message', () => {
  const { moments } = played(bytesOf(keptScript('probe_and_replicate')));
  const at = (line: number, type: string) =>
    moments
      .filter((moment) => moment.line === line && moment.taken?.type === type)
      .map(({ words }) => words);

  /** The script has the same numbers, in etcd’s words. */
  test.each([
    [
      384,
      'MsgVote',
      2,
      'S4 refuses: its own log ends at 21 in term 6, and that of S1 ends at 20 in term 6, which is older. Term 8 is newer than 6, so S4 leads no more.',
    ],
    [
      611,
      'MsgApp',
      0,
      'S5 refuses: the message builds on an entry of term 6 at 20, and it has one of term 7 there.',
    ],
    [
      709,
      'MsgApp',
      1,
      'S7 has the entry before, at 13 in term 1. What follows there is of another term, so 8 entries are cut off, and 8 entries put there, up to 21. All up to 21 is committed.',
    ],
    [
      571,
      'MsgAppResp',
      0,
      'S4 has all up to 21. With that a majority has 21, which is of term 8, so it is committed.',
    ],
  ])('at line %i, %s, comes with the rule behind its answer', (line, type, which, words) => {
    expect(at(line, type)[which]).toBe(words);
  });
});

test.each([
  [bytesOf('\n\n'), 'There is no command in it, and no event.'],
  [bytesOf('campaign 1'), 'Line 1 has no ---- after it'],
  [gzipSync(bytesOf('x')).fill(7, 10, 14), 'It begins as gzip does, and is none'],
])('a file that is no run is refused in words', (bytes, words) => {
  expect(() => played(bytes)).toThrow(words);
});
