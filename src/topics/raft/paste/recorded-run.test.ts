import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { locateExternalData } from '#core/testing/recorded.ts';
import { readRecordedScript, readRecordedTrace } from '../engine/etcd/testing/scripts.ts';
import type { BrokenRule } from '../engine/types.ts';
import { replayRecording } from './recorded-run.ts';

const encode = (text: string) => new TextEncoder().encode(text);
const replay = (bytes: Uint8Array, broken: BrokenRule | null = null) =>
  runToEnd(replayRecording(bytes, broken));

const shortTrace = readRecordedTrace('trace');
const lines = new TextDecoder().decode(gunzipSync(shortTrace)).split('\n');

describe('a trace of real servers', () => {
  test('has the same answers and the same states at every event', () => {
    expect(replay(shortTrace)).toMatchObject({ compared: 300, mismatches: [] });
  });

  test('matches in etcd’s own example of ten servers', ({ skip }) => {
    const example = locateExternalData('raft/trace.ndjson.gz', 'the example trace of etcd’s Raft');
    skip(example.isMissing, example.skipReason);
    expect(replay(readFileSync(example.url))).toMatchObject({ compared: 4_888, mismatches: [] });
  });

  /** No script detects this bug. */
  test('detects a follower that truncates its log on every append', () => {
    expect(replay(shortTrace, 'cut-every-time').mismatches[0]).toMatchObject({ line: 268 });
  });

  test.each([
    ['"type":"MsgVoteResp","term":2,"from":"5"', '"type":"MsgVoteResp","term":3,"from":"5"', 86],
    [
      '"Ready","nid":"3","state":{"term":2,"vote":"3","commit":6},"role":"StateLeader","log":6',
      '"Ready","nid":"3","state":{"term":2,"vote":"3","commit":7},"role":"StateLeader","log":6',
      143,
    ],
  ])('gives a mismatch if %s is altered', (from, to, line) => {
    const text = lines.join('\n');
    expect(text).toContain(from);
    expect(replay(encode(text.replace(from, to))).mismatches[0]).toMatchObject({ line });
  });

  test.each([
    [[...lines.slice(0, 3), '{"event":'], 'Line 4 is no JSON: “{"event":”.'],
    [[lines[0]!, '{"level":"debug"}'], 'Line 2 is no event of a trace: at event'],
    [lines.slice(75, 80), 'Line 1: server 3 has not begun yet.'],
  ])('with a wrong line is refused, and the line named', (wrong, message) => {
    expect(() => replay(encode(wrong.join('\n')))).toThrow(message);
  });
});

describe('a run as editors and loggers save it', () => {
  const script = readRecordedScript('campaign');
  test.each([
    ['with the line ends of Windows', encode(script.replaceAll('\n', '\r\n'))],
    ['in UTF-16', new Uint8Array(Buffer.from(`\ufeff${script}`, 'utf16le'))],
    ['in a fence of Markdown', encode(`\`\`\`\n${script}\n\`\`\``)],
    ['with blanks at the ends of lines', encode(script.replaceAll('\n', ' \n'))],
  ])('%s', (_, bytes) => {
    expect(replay(bytes)).toMatchObject({
      compared: replay(encode(script)).compared,
      mismatches: [],
    });
  });

  test('a container’s log wraps each line of a trace', () => {
    const wrapped = lines
      .filter(Boolean)
      .map((line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' }));
    expect(replay(encode(wrapped.join('\n')))).toMatchObject({ compared: 300, mismatches: [] });
  });
});

test('a file that is too large is refused with its size', () => {
  expect(() => replay(new Uint8Array(21_000_000))).toThrow(/21 MB.*20 MB/);
});

describe('a message', () => {
  const { steps } = replay(encode(readRecordedScript('figure-seven')));
  const getCaptions = (line: number, type: string) =>
    steps
      .filter((moment) => moment.line === line && moment.received?.type === type)
      .map(({ caption }) => caption);

  /** The script has the same numbers, in etcd’s words. */
  test.each([
    [382, 'MsgVote', 2, /S4 rejects.*11 in term 6.*S1.*10 in term 6.*Term 8.*S4 steps down/],
    [576, 'MsgApp', 0, /S5 rejects.*term 6 at index 10.*term 7/],
    [670, 'MsgApp', 1, /S7.*index 3.*truncates 8.*appends 8.*commit index.*11/],
    [538, 'MsgAppResp', 0, /S4.*index 11.*term 8.*committed/],
  ])('at line %i, %s, comes with the rule behind its answer', (line, type, which, message) => {
    expect(getCaptions(line, type)[which]).toMatch(message);
  });
});

test.each([
  [encode('\n\n'), 'There is no command in it, and no event.'],
  [encode('campaign 1'), 'Line 1 has no ---- after it'],
  [gzipSync(encode('x')).fill(7, 10, 14), 'not valid gzip'],
])('a file that is no recording is rejected with a message', (bytes, message) => {
  expect(() => replay(bytes)).toThrow(message);
});
