/** Records the frames of the npm package ws. Pass a directory in which it is installed. */
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { KEYS } from '../../frame.ts';

const { exports: ws, version } = loadReference<{
  Sender: new (
    socket: object,
    extensions: object,
    generateMask: (key: Buffer) => void,
  ) => { send(text: string, options: object): void };
  Receiver: new (options: object) => Writable;
}>('ws');

function send(text: string, fragmentSize: number, mask: boolean): Buffer {
  const chunks: Buffer[] = [];
  const socket = {
    cork() {},
    uncork() {},
    write: (chunk: string) => chunks.push(Buffer.from(chunk)),
  };
  let frames = 0;
  const sender = new ws.Sender(socket, {}, (key) => key.set(KEYS[frames++ % KEYS.length]!));
  for (let start = 0; start < text.length; start += fragmentSize) {
    const end = start + fragmentSize;
    sender.send(text.slice(start, end), { mask, fin: end >= text.length });
  }
  return Buffer.concat(chunks);
}

/** Returns the message, or the status code with which the receiver closes the connection. */
async function receive(bytes: Buffer, isServer: boolean): Promise<string | number> {
  const receiver = new ws.Receiver({ isServer });
  const message = once(receiver, 'message');
  receiver.write(Buffer.from(bytes));
  return message.then(
    ([data]) => String(data),
    (error) => error[Object.getOwnPropertySymbols(error)[0]!],
  );
}

const runs = [];
for (const text of ['GET /js', 'Hello', 'aaaaaaaa'])
  for (const fragmentSize of [8, 4])
    for (const sender of ['client', 'unmasked', 'server']) {
      const bytes = send(text, fragmentSize, sender === 'client');
      const received = await receive(bytes, sender !== 'server');
      runs.push({ config: { text, fragmentSize, sender }, hex: bytes.toString('hex'), received });
    }
for (const length of [125, 126, 65_535, 65_536])
  runs.push({
    length,
    hex: send('a'.repeat(length), length, true).subarray(0, -length).toString('hex'),
  });
writeRecording(new URL('../recordings/ws.json', import.meta.url), version, runs);
