/** Sends handshakes to a wireguard-go of its own, on loopback. Needs wireguard-go and wg. */
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { blake2s } from '@noble/hashes/blake2.js';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork } from '#pieces/kit/testing/network.ts';
import { EMPTY, getPublicKey, hash, initiate } from '../noise.ts';

isolateNetwork();

const PORT = 51820;
const TAI64_EPOCH = 2n ** 62n + 10n;
/** Each number is the timestamp of a new initiation, in seconds. */
const RUNS = [
  { isKeyWrong: false, events: [1005, 5, 10, 1020] },
  { isKeyWrong: false, events: [1005, 'replay', 1010, 'replay'] },
  { isKeyWrong: false, events: [1005, 5, 'restart', 10, 5, 10, 15] },
  { isKeyWrong: false, events: [1005, 'restart', 'replay'] },
  { isKeyWrong: true, events: [1005, 1010] },
] as const;
const [initiatorStatic, responderStatic] = [randomBytes(32), randomBytes(32)];

async function startResponder() {
  const child = spawn('wireguard-go', ['-f', 'wg0'], { stdio: 'ignore' });
  while (!existsSync('/run/wireguard/wg0.sock')) await setTimeout(50);
  writeFileSync('/run/key', responderStatic.toString('base64'), { mode: 0o600 });
  const peer = getPublicKey(initiatorStatic).toString('base64');
  execFileSync('wg', [
    'set',
    'wg0',
    'listen-port',
    `${PORT}`,
    'private-key',
    '/run/key',
    'peer',
    peer,
  ]);
  execFileSync('ip', ['link', 'set', 'wg0', 'up']);
  await setTimeout(500);
  return () => child.kill() && once(child, 'exit');
}

function createInitiation(seconds: number, isKeyWrong: boolean) {
  const responderPublic = getPublicKey(isKeyWrong ? randomBytes(32) : responderStatic);
  const timestamp = Buffer.alloc(12);
  timestamp.writeBigUInt64BE(TAI64_EPOCH + BigInt(seconds));
  const { initiation, finish } = initiate(
    {
      prologue: Buffer.from('WireGuard v1 zx2c4 Jason@zx2c4.com'),
      psk: Buffer.alloc(32),
      initiatorStatic,
      initiatorEphemeral: randomBytes(32),
      responderPublic,
    },
    timestamp,
  );
  const body = Buffer.concat([Buffer.from([1, 0, 0, 0]), randomBytes(4), initiation]);
  const mac = blake2s(body, { key: hash(Buffer.from('mac1----'), responderPublic), dkLen: 16 });
  return { packet: Buffer.concat([body, mac, Buffer.alloc(16)]), finish };
}

/** Returns the size of the response, or 0 if none arrives. Throws if a response is not authentic. */
async function exchange({ packet, finish }: ReturnType<typeof createInitiation>) {
  const socket = createSocket('udp4');
  socket.send(packet, PORT, '127.0.0.1');
  const [[reply]] = await Promise.all([
    Promise.race([once(socket, 'message'), setTimeout(700, [])]),
    setTimeout(100), // The responder limits the rate of initiations.
  ]);
  socket.close();
  if (reply && !finish(reply.subarray(12, 44), EMPTY).response.equals(reply.subarray(12, 60)))
    throw new Error('The response does not match the computed one.');
  return { sent: packet.length, received: reply?.length ?? 0 };
}

const runs = [];
for (const run of RUNS) {
  let stop = await startResponder();
  let latest: ReturnType<typeof createInitiation> | undefined;
  const bytes = [];
  for (const event of run.events) {
    if (event === 'restart') {
      await stop();
      stop = await startResponder();
    } else if (event === 'replay') {
      bytes.push(await exchange(latest!));
    } else {
      latest = createInitiation(event, run.isKeyWrong);
      bytes.push(await exchange(latest));
    }
  }
  await stop();
  runs.push({ ...run, bytes });
}
const version = execFileSync('wireguard-go', ['--version'], { encoding: 'utf8' }).split('\n')[0]!;
writeRecording(new URL('../recordings/wireguard-go.json', import.meta.url), version, runs);
