/** Records trees of the npm package merkletreejs. Pass a directory in which it is installed. */
import { createHash } from 'node:crypto';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();
const { exports, version } = loadReference<{
  MerkleTree: new (leaves: Buffer[], hash: typeof sha256) => { getLayers(): Buffer[][] };
}>('merkletreejs');

const runs = [1, 2, 4].flatMap((keysPerLeaf) =>
  [1, 2].map((versionOfK) => {
    const entries = [...'abcdefghijklmnop'].map((key) => `${key}=${key === 'k' ? versionOfK : 1}`);
    const leaves: Buffer[] = [];
    while (entries.length > 0) leaves.push(sha256(entries.splice(0, keysPerLeaf).join(',')));
    const layers = new exports.MerkleTree(leaves, sha256).getLayers();
    return {
      keysPerLeaf,
      versionOfK,
      hashes: layers
        .toReversed()
        .flat()
        .map((hash) => hash.toString('hex')),
    };
  }),
);
writeRecording(new URL('../recordings/merkletreejs.json', import.meta.url), version, runs);
