import { expect, test } from 'vitest';
import { matchesFilter } from '../catalogue/matches-filter.ts';
import { pageTable } from '../navigation/testing/load-pages.ts';
import { parseTerms } from '../search/terms.ts';
import { buildGlossary, listNames } from './glossary.ts';

/** Subjects of the pages whose names have more words than the term, by page ID. */
const SUBJECTS: Readonly<Record<string, string>> = {
  compression: 'compression ratio',
  crdt: 'causal tree, Fugue',
  'crdt-counters': 'G-Counter, OR-Set',
  cutover: 'cutover',
  'cow-snapshots': 'copy-on-write',
  'dns-race': 'check-then-act',
  'failure-detector': 'failure detector, heartbeat',
  flp: 'FLP theorem, bivalent',
  hnsw: 'HNSW',
  'hot-tablet': 'hotspot, tablet',
  'iops-throughput': 'IOPS',
  plug: 'fsync',
  'priority-shedding': 'load shedding',
  'ring-buffer': 'ring buffer',
  'wal-recovery': 'ARIES',
  'websocket-frames': 'WebSocket',
  'wireguard-handshake': 'WireGuard',
};

const glossary = buildGlossary();
const definitions = glossary.flatMap((entry) => entry.definitions);
const listStems = (text: string): readonly string[] => parseTerms(text).map(({ stem }) => stem);

// The name of another article is its free title.
const pages = [...pageTable.values()].filter(({ piece, article }) => piece ?? article?.mainOf);

test.each(pages)('$id defines its subject with <Term>', ({ id, name, href }) => {
  const defined = definitions
    .filter((definition) => definition.href.startsWith(href))
    .flatMap(({ term }) => listStems(term));
  expect(listStems(SUBJECTS[id] ?? name).filter((stem) => !defined.includes(stem))).toEqual([]);
});

test('each definition has its own anchor, which follows the text and not the headword', () => {
  expect(new Set(definitions.map(({ href }) => href)).size).toBe(definitions.length);
  expect(definitions.find(({ term }) => term === 'hard NAT')?.href).toMatch(/#term-hard$/);
});

test.each([
  ['linearizability', 'linearizability'],
  ['linearizable', 'linearizability'],
  ['serializability', 'serializable'],
  ['read committed', 'read committed'],
  ['repeatable read', 'repeatable read'],
  ['acid', 'ACID'],
  ['waits-for graph', 'wait-for graph'],
  ['time slice', 'scheduling quantum'],
])('the filter “%s” finds “%s”', (query, headword) => {
  const found = glossary.filter((entry) => matchesFilter(listNames(entry).join(), query));
  expect(found.map(({ term }) => term)).toContain(headword);
});
