import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { drawUnit, seedRandom } from '../../lab/random.ts';
import { scaleRuns } from '../../lab/testing/thorough.ts';
import { TEMPLATES } from './engine/own/templates.ts';
import type { Answer } from './own-service.ts';

/** What people write by mistake, and what they write to see what happens. */
const LINES = [
  'for (;;) {}',
  'while (true) me.send(0, "x")',
  'me.data = { at: Date.now() }',
  'me.data.luck = Math.random()',
  'me.data.self = me.data',
  'me.data.f = () => 1',
  'me.data = undefined',
  'me.data.n = (me.data.n || 0) + 1',
  'me.decide(1 - (me.output ?? 0))',
  'me.decide(message)',
  'me.send(9, "x")',
  'me.broadcast("x".repeat(1e6))',
  'me.broadcast(String(me.p) + message)',
  'let s = "x"; for (;;) s += s',
  'const a = []; for (;;) a.push([a.length])',
  'step(me, message)',
  'fetch("https://example.com/" + me.input)',
  'postMessage("hello")',
  'importScripts("/a.js")',
  'globalThis.count = 1',
  'Array.prototype.map = null',
  'Object.prototype.toString = () => "x"',
  'me.send = null',
  'JSON.stringify = () => "{}"',
  'throw { toString() { throw 1 } }',
  'throw null',
  'new Function("return this")().process.exit()',
  'import("node:fs")',
  'eval("for (;;) {}")',
  'Promise.resolve().then(() => { for (;;) {} })',
  '}',
  '({',
  '`',
  '*/',
  '\\u0000',
  '})(); (() => {',
  'if (message === null) return',
  'if (me.output === null) me.decide(me.input)',
  'me.broadcast(String(me.input))',
  '/(a+)+b/.test("a".repeat(40))',
  '[].indexOf.call({ length: 2 ** 53 }, 1)',
];

function textsFrom(seed: number, count: number): readonly string[] {
  let random = seedRandom(seed);
  const below = (n: number) => {
    const [unit, next] = drawUnit(random);
    random = next;
    return Math.floor(unit * n);
  };
  const any = <T>(list: readonly T[]) => list[below(list.length)]!;
  return Array.from({ length: count }, () => {
    const lines = any(TEMPLATES).text.split('\n');
    for (let change = below(3) + 1; change > 0; change -= 1) {
      lines.splice(2 + below(lines.length - 2), below(4) === 0 ? 1 : 0, any(LINES));
    }
    return lines.join('\n');
  });
}

/** As a page does it: who is silent for too long is stopped. */
async function judged(text: string, thread: Worker): Promise<Answer | 'stopped'> {
  const { promise, resolve, reject } = Promise.withResolvers<Answer | 'stopped'>();
  const watch = () => setTimeout(() => resolve('stopped'), 3_000);
  let timer = watch();
  const hear = (answer: Answer | null) => {
    clearTimeout(timer);
    if (answer) resolve(answer);
    else timer = watch();
  };
  thread.on('message', hear).once('error', reject);
  thread.postMessage(text);
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    thread.off('message', hear).off('error', reject);
  }
}

const TEXTS = scaleRuns(200);
const started = () => new Worker(new URL('./testing/judging.ts', import.meta.url));

test(`${TEXTS} random and hostile texts each end in a sentence`, {
  timeout: 300_000,
}, async () => {
  const seed = Number(process.env.SEED ?? Math.floor(Math.random() * 1e6));
  console.info(`SEED=${seed}`);
  const ends: Record<string, number> = {};
  let thread = started();
  for (const text of textsFrom(seed, TEXTS)) {
    const answer = await judged(text, thread);
    const end = answer === 'stopped' ? 'stopped' : 'fault' in answer ? answer.fault : 'a run';
    if (answer === 'stopped') {
      expect(text).toMatch(/a\+|2 \*\* 53/);
      await thread.terminate();
      thread = started();
    } else if ('fault' in answer) expect(answer.fault, text).toMatch(/^(Line \d+: )?\S.{8,}\.$/s);
    ends[end] = (ends[end] ?? 0) + 1;
  }
  await thread.terminate();
  expect(Object.keys(ends).length).toBeGreaterThan(8);
});
