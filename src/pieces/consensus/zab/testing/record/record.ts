/** Records both presets on three ZooKeeper servers. Pass an empty directory. */

import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';
import { openSession } from './client.ts';
import { createEnsemble } from './ensemble.ts';

const [A, B, C] = [0, 1, 2];
const SETTLE_MS = 1500;
const folder = process.argv[2];
assert(folder, 'Pass an empty directory.');
let version = '';

async function record(id: string, reachesB: boolean): Promise<object> {
  const { start, stop, links, clientPorts, awaitStatus, crashLeader } = await createEnsemble(
    `${folder}/${id}`,
  );
  async function open(server: number) {
    version = `ZooKeeper ${/version: ([\d.]+)/.exec(await awaitStatus(server))![1]}`;
    return openSession(clientPorts[server]!);
  }
  start(A);
  start(B);
  assert((await awaitStatus(A)).includes('leader'));
  start(C);
  const [writer, reader] = [await open(A), await open(C)];
  await writer.write(0);
  await reader.sync();

  const reads: number[] = [];
  links[C]!.leader.pause();
  await writer.write(1);
  if (!reachesB) reads.push((await reader.read()).value);
  links[C]!.leader.resume();
  await reader.sync();
  if (!reachesB) reads.push((await reader.read()).value);
  await sleep(SETTLE_MS);

  // Either the proposal to B or its acknowledgement is held, so A never confirms this write.
  links[C]!.leader.unpipe();
  links[B]![reachesB ? 'follower' : 'leader'].unpipe();
  assert(!(await Promise.race([writer.write(2), sleep(SETTLE_MS)])));
  await crashLeader();
  await sleep(SETTLE_MS);
  const leader = (await awaitStatus(B)).includes('leader') ? B : C;
  const client = await open(C);
  if (reachesB) reads.push((await client.read()).value);
  else await client.write(3);

  start(A);
  const final = await (await open(A)).read();
  stop();
  return { id, reads, leader, value: final.value, keptWrites: final.version - 1 };
}

const runs = [await record('zab', false), await record('zab-logged', true)];
writeRecording(new URL('../recordings/zookeeper.json', import.meta.url), version, runs);
process.exit();
