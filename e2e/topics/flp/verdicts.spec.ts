import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { readRecording } from '#core/testing/recorded.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { PASTED_PROTOCOLS, type Truth } from '#topics/flp/paste/testing/pastes.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { pressControl } from '../paxos/support.ts';

/** A protocol gets the same verdict in the lab, in the page, and in the page at a quarter speed. */

type Case = readonly [name: string, text: string, truth: Truth];

/** Short protocols whose fate is evident. */
const SHORT_CASES: readonly Case[] = [
  [
    'three of three',
    `const data = { heard: [] }
function step(me, message) {
  const { heard } = me.data
  if (heard.length === 0) { heard.push(me.input); me.broadcast(String(me.input)) }
  if (message !== null) heard.push(+message)
  if (heard.length === 3) me.decide(Math.min(...heard))
}`,
    { fate: 'waits', who: [0, 1, 2] },
  ],
  [
    'all stand in one term',
    `const data = { stands: false }
function step(me, message) {
  if (!me.data.stands) me.broadcast('vote ' + me.p)
  me.data.stands = true
  if (message?.startsWith('vote')) me.send(+message.slice(5), 'no')
  if (message === 'yes') me.decide(me.input)
}`,
    { fate: 'never' },
  ],
  [
    'a coin',
    'function step(me) {\n  me.decide(Math.random() < 0.5 ? 0 : 1)\n}',
    { fate: 'error', line: 2 },
  ],
];

function listCases(): readonly Case[] {
  const read = (name: string) => readRecording(new URL(`testing/${name}.txt`, import.meta.url));
  const all: readonly Case[] = [
    ...PASTED_PROTOCOLS.map(({ id, text, truth }): Case => [id, text, truth]),
    ['a rotating leader', read('rotating-leader'), { fate: 'conflict' }],
    ['Paxos with two proposers', read('two-proposers'), { fate: 'loop' }],
    ...SHORT_CASES,
  ];
  return THOROUGH ? all : all.filter(([name]) => name === 'leader-decides');
}

/** Runs `flp classify`, and returns its verdict or error message with what it found. */
async function judgeInLab(path: string) {
  const { stdout, stderr } = await new Promise<{ stdout: string; stderr: string }>((resolve) =>
    execFile(process.execPath, ['src/cli.ts', 'flp', 'classify', path], (_, stdout, stderr) =>
      resolve({ stdout, stderr }),
    ),
  );
  if (stdout) return JSON.parse(stdout) as { verdict: string; fate: Record<string, unknown> };
  const [verdict = stderr, line] = /Line (\d+): .*/.exec(stderr) ?? [];
  return { verdict, fate: { kind: 'error', line: Number(line) } as Record<string, unknown> };
}

async function judgeInPage(page: Page, text: string): Promise<string> {
  const figure = await FigureView.open(page, '/embed/flp/own-failover/?f=start');
  await figure.root.getByRole('textbox').fill(text);
  await pressControl(figure, 'beat');
  const parts = figure.root.locator('.verdict > *, .fault');
  await parts.first().waitFor({ timeout: 0 });
  return (await parts.allTextContents()).join('. ');
}

/**
 * Suspends this browser's renderers for three quarters of the time, until the work ends. The CPU
 * throttling of the DevTools protocol applies to the main thread, not to a worker.
 */
async function runAtQuarterSpeed<Result>(
  browser: Browser,
  work: () => Promise<Result>,
): Promise<Result> {
  const session = await browser.newBrowserCDPSession();
  let isRunning = true;
  const throttle = async () => {
    while (isRunning) {
      const { processInfo } = await session.send('SystemInfo.getProcessInfo');
      const signal = (name: NodeJS.Signals) => {
        for (const { id } of processInfo.filter(({ type }) => type === 'renderer')) {
          try {
            process.kill(id, name);
          } catch {
            // The renderer has exited.
          }
        }
      };
      signal('SIGSTOP');
      await sleep(90);
      signal('SIGCONT');
      await sleep(25);
    }
  };
  const throttling = throttle();
  try {
    return await work();
  } finally {
    isRunning = false;
    await throttling;
    await session.detach();
  }
}

for (const [name, text, truth] of listCases()) {
  test(`${name} gets one verdict, and the right one`, async ({ page, browser }, info) => {
    test.setTimeout(600_000);
    const path = info.outputPath('protocol.js');
    writeFileSync(path, text);
    const { verdict, fate } = await judgeInLab(path);
    expect(fate.kind).toBe(truth.fate);
    expect(fate.laps, 'laps that were only played').toBeUndefined();
    expect(fate.line).toBe(truth.line);
    if (truth.fate === 'waits') expect(truth.who).toContain(fate.p);
    expect(await test.step('page', () => judgeInPage(page, text))).toBe(verdict);
    if (process.platform === 'win32') return;
    const slowly = () => runAtQuarterSpeed(browser, () => judgeInPage(page, text));
    expect(await test.step('slow page', slowly)).toBe(verdict);
  });
}
