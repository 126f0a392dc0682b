/**
 * Records four hash functions. Needs a JDK. Pass a directory in which npm has installed
 * `@sindresorhus/fnv1a` and `imurmurhash`.
 */
import { crc32 } from 'node:zlib';
import { runJava } from '#core/testing/programs.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { INPUTS } from '../inputs.ts';

const fnv = loadReference<{ default(bytes: Uint8Array): bigint }>('@sindresorhus/fnv1a');
const murmur = loadReference<(text: string) => { result(): number }>('imurmurhash');

const users = Array.from({ length: 10_000 }, (_, id) => [`a:${id}`, `c:${id}`]);
const inputs = [...INPUTS, ...users.flat()].map((input) => Buffer.from(input));
const [javaVersion, ...java] = runJava(
  new URL('HashCodes.java', import.meta.url),
  inputs.map((bytes) => bytes.toString('hex')),
);
const results = {
  fnv: inputs.map((bytes) => Number(fnv.exports.default(bytes))),
  java: java.map(Number),
  crc: inputs.map((bytes) => crc32(bytes)),
  murmur: inputs.map((bytes) => murmur.exports(bytes.toString('latin1')).result()),
};

writeRecording(
  new URL('../recordings/hashes.json', import.meta.url),
  `${fnv.version}, OpenJDK ${javaVersion}, zlib ${process.versions.zlib}, ${murmur.version}`,
  Object.entries(results).map(([id, hashes]) => {
    const groups = hashes.slice(INPUTS.length).map((hash) => hash % 2);
    const counts = [0, 0, 0, 0];
    for (let i = 0; i < groups.length; i += 2) counts[2 * groups[i]! + groups[i + 1]!]!++;
    return { id, counts, hashes: hashes.slice(0, INPUTS.length) };
  }),
);
