import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Page } from '../navigation/pages.ts';
import { listSyllabusStops } from '../navigation/syllabus.ts';
import { pageTable } from '../navigation/testing/load-pages.ts';

/** Patterns for the terms of the field, by the page that introduces them. */
const TERMS = {
  'failure-detector': ['heartbeat', 'failure detector'],
  once: ['idempoten', 'lease', 'fencing token', 'outbox', 'at-least-once'],
  'clock-skew': ['NTP', 'clock skew', 'monotonic clock'],
  clocks: ['Lamport (clock|timestamp)', 'vector clock', 'logical clock'],
  broadcast: ['total order', 'causal order'],
  replication: ['replicas?\\b', 'standby', 'failover', 'split brain', 'CAP\\b'],
  'chain-replication': ['chain replication'],
  'hash-ring': ['consistent hashing', 'shard'],
  quorums: ['quorum', 'eventual(ly)? consisten', 'read repair'],
  linearizable: ['lineariza'],
  'version-vectors': ['version vector', 'sibling'],
  'merkle-tree': ['Merkle', 'anti-entropy'],
  gossip: ['gossip'],
  paxos: ['consensus', 'Paxos', 'liveness'],
  raft: ['Raft', 'state machine'],
  flp: ['FLP', 'partial synchrony'],
  byzantine: ['Byzantine'],
  isolation: [
    'transaction',
    'isolation level',
    'serializab',
    'lost update',
    'MVCC',
    'read committed',
  ],
  'two-phase-locking': ['two-phase locking', 'shared lock', 'deadlock'],
  'two-phase-commit': ['two-phase commit'],
  truetime: ['TrueTime', 'hybrid logical'],
  saga: ['saga'],
  'crdt-counters': ['CRDT'],
  crdt: ['tombstone'],
  nat: ['NAT\\b'],
  plug: ['fsync', 'write-ahead log', 'page cache', 'LSN'],
  'wal-recovery': ['ARIES'],
  'b-tree': ['B-tree'],
  lsm: ['LSM', 'compaction'],
};

/** A link, a glossary entry, or the italics with which a sentence defines a word. */
const EXPLAINED = /\[[^\]]+\]|<Term>[^<]+|(?<![*\w])[*_][^*_]+[*_](?![*\w])/g;

/** Lists the paragraphs of a page, without headings, code, addresses and attributes. */
function listParagraphs({ id, subject, href, piece }: Page): readonly string[] {
  const path = piece ? `src/pieces/${subject}/${id}/page.mdx` : `content/${href.split('/')[2]}.mdx`;
  return readFileSync(path, 'utf8')
    .replace(/^---.*?\n---/s, '')
    .replace(/^(#|import ).*|```[^`]*```|`[^`]*`|(?<=\])\([^)]*\)/gm, '')
    .replace(/<(\w+)(?:"[^"]*"|[^">])*>/g, '<$1>')
    .split('\n\n');
}

const stops = listSyllabusStops(pageTable);

test.each(stops)('$id defines or links the terms that the course introduces later', (page) => {
  const later = stops.slice(stops.indexOf(page) + 1).map(({ id }) => id);
  const paragraphs = listParagraphs(page);
  const unexplained = Object.entries(TERMS)
    .flatMap(([id, terms]) => (later.includes(id) ? terms : []))
    .flatMap((term) => {
      const pattern = new RegExp(`.{0,40}(?<![a-z<])${term}.{0,30}`, 'i');
      const first = paragraphs.find((paragraph) => pattern.test(paragraph));
      if (!first || first.match(EXPLAINED)?.some((part) => pattern.test(part))) return [];
      return `${term}: ${pattern.exec(first)![0]}`;
    });
  expect(unexplained).toEqual([]);
});
