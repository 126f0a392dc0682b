/** Times real compressors in a throttled pipe. The README of the recordings has the command. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';

const PROGRAMS = { LZ4: ['lz4'], zstd: ['zstd', '--single-thread'], zlib: ['gzip'] } as const;
const LINKS_GBIT = [0.1, 1, 10];
const INPUT_BYTES = 50e6;
const REPEATS = 5;

/** Returns lines of an access log, with pseudo-random fields. */
function createLog(): string {
  let seed = 1;
  function draw(limit: number): number {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  }
  let log = '';
  while (log.length < INPUT_BYTES)
    log += `10.0.${draw(256)}.${draw(256)} GET /api/orders/${draw(1e6)} 200 ${draw(1e4)}\n`;
  return log.slice(0, INPUT_BYTES);
}

/** Creates a pipeline stage that passes each chunk on once a link would have carried it. */
const createLink = (gbit: number) =>
  async function* (chunks: AsyncIterable<Buffer>) {
    let busyUntil = performance.now();
    for await (const chunk of chunks) {
      // Timers fire late, so the link may make up for 5 ms.
      busyUntil = Math.max(busyUntil, performance.now() - 5) + chunk.length / (gbit * 125_000);
      const wait = busyUntil - performance.now();
      if (wait >= 1) await setTimeout(wait);
      yield chunk;
    }
  };

const fastest: Record<string, number> = {};

/** Keeps the shortest time under each name, which other processes have disturbed least. */
async function time(name: string, task: () => unknown): Promise<void> {
  const start = performance.now();
  await task();
  const seconds = Math.round(performance.now() - start) / 1000;
  fastest[name] = Math.min(seconds, fastest[name] ?? seconds);
}

const folder = mkdtempSync(join(tmpdir(), 'compression-'));
const input = join(folder, 'log');
writeFileSync(input, createLog());

async function sendCompressed([program, ...options]: readonly [string, ...string[]], gbit: number) {
  const sender = spawn(program, [...options, '-1', '-c', input]);
  const receiver = spawn(program, ['-dc'], { stdio: ['pipe', 'ignore', 'inherit'] });
  const [[status]] = await Promise.all([
    once(receiver, 'exit'),
    pipeline(sender.stdout, createLink(gbit), receiver.stdin),
  ]);
  if (status !== 0) throw new Error(`${program} could not decompress the data.`);
}

const sendPlain = (gbit: number) =>
  pipeline(
    createReadStream(input, { highWaterMark: 1 << 20 }),
    createLink(gbit),
    new Writable({ write: (_chunk, _encoding, done) => done() }),
  );

for (let repeat = 0; repeat < REPEATS; repeat++) {
  for (const gbit of LINKS_GBIT) await time(`plain ${gbit}`, () => sendPlain(gbit));
  for (const [codec, command] of Object.entries(PROGRAMS)) {
    const [program, ...options] = command;
    const compress = [...options, '-1', '-c', input];
    const packed = join(folder, codec);
    if (repeat === 0)
      writeFileSync(packed, execFileSync(program, compress, { maxBuffer: INPUT_BYTES }));
    const run = (args: string[]) => execFileSync(program, args, { stdio: 'ignore' });
    await time(`${codec} compress`, () => run(compress));
    await time(`${codec} decompress`, () => run(['-dc', packed]));
    for (const gbit of LINKS_GBIT)
      await time(`${codec} ${gbit}`, () => sendCompressed(command, gbit));
  }
}

const runs = Object.keys(PROGRAMS).flatMap((codec) =>
  LINKS_GBIT.map((linkGbit) => ({
    codec,
    linkGbit,
    bytes: INPUT_BYTES,
    compressedBytes: statSync(join(folder, codec)).size,
    compressSeconds: fastest[`${codec} compress`],
    decompressSeconds: fastest[`${codec} decompress`],
    seconds: fastest[`${codec} ${linkGbit}`],
    plainSeconds: fastest[`plain ${linkGbit}`],
  })),
);
const versions = Object.values(PROGRAMS).map(([program]) => {
  const output = execFileSync(program, ['--version'], { encoding: 'utf8' });
  return `${program} ${/\d+(\.\d+)+/.exec(output)![0]}`;
});
writeRecording(new URL('../recordings/pipes.json', import.meta.url), versions.join(', '), runs);
rmSync(folder, { recursive: true });
