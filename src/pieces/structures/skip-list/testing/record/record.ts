/**
 * Records the keys that each lookup compares in LevelDB's memtable, Java's TreeMap and `avl`. Needs
 * Debian's `libleveldb-dev`, `g++` and a JDK. Pass a directory in which npm has installed `avl`.
 */

import { getDebianVersion, runCpp, runJava } from '#core/testing/programs.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { mix } from '../../../../kit/murmur3.ts';

interface AvlTree {
  insert(key: number): unknown;
  find(key: number): unknown;
}
const avl = loadReference<{
  AVLTree: new (compare: (key: number, node: number) => number) => AvlTree;
}>('avl');

function recordAvl(keys: readonly number[]): string {
  const visited: number[] = [];
  const tree = new avl.exports.AVLTree((key, node) => {
    visited.push(node);
    return key - node;
  });
  for (const key of keys) tree.insert(key);
  const paths = keys.map((key) => {
    visited.length = 0;
    tree.find(key);
    return visited.join(' ');
  });
  return paths.join();
}

const ascending = Array.from({ length: 40 }, (_, i) => i + 1);
const shuffle = (seed: number) =>
  ascending.toSorted((a, b) => mix(100 * seed + a) - mix(100 * seed + b));
const orders = [ascending, ascending.toReversed(), ...ascending.slice(0, 18).map(shuffle)];
const lines = orders.map((keys) => keys.join(' '));
const [javaVersion, ...treeMap] = runJava(new URL('Paths.java', import.meta.url), lines);
const leveldb = runCpp(new URL('leveldb.cc', import.meta.url), lines, '-lleveldb');

writeRecording(
  new URL('../recordings/paths.json', import.meta.url),
  `LevelDB ${getDebianVersion('libleveldb-dev')}, OpenJDK ${javaVersion}, ${avl.version}`,
  orders.map((keys, i) => ({
    keys: lines[i],
    avl: recordAvl(keys),
    'red-black': treeMap[i],
    leveldb: leveldb[i],
  })),
);
