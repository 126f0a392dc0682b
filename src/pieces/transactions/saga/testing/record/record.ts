import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

interface Orchestrator {
  beginTransaction(options: object): Promise<object>;
  resume(transaction: object): Promise<void>;
}
const { exports, version } = loadReference<{
  TransactionOrchestrator: new (options: object) => Orchestrator;
}>('@medusajs/orchestration');

interface Case {
  readonly failsAt: string;
  /** Whether the failing step keeps its compensation, as it does by default. */
  readonly compensatesFailure: boolean;
}

/** Runs two orders, and lets their held calls proceed in the given turns. */
async function run({ failsAt, compensatesFailure }: Case, turns: readonly number[]) {
  const log: object[] = [];
  const held = new Map<number, () => void>();
  const ended = new Set<number>();
  let stock = 1;

  for (const customer of [0, 1]) {
    async function handler(action: string, type: string): Promise<void> {
      await new Promise<void>((resolve) => held.set(customer, resolve));
      const step = type === 'compensate' ? action.replace('T', 'C') : action;
      let outcome = customer === 0 && step === failsAt ? 'failed' : 'done';
      if (step === 'T1' && stock === 0) outcome = 'refused';
      log.push({ customer, step, outcome });
      if (outcome !== 'done') throw new Error(outcome);
      if (step === 'T1') stock--;
      if (step === 'C1') stock++;
    }
    // Only the second order's T1 can fail.
    const failing = turns[0] === customer ? failsAt : 'T1';
    const uncompensated = compensatesFailure && failing === failsAt ? null : failing;
    const define = (action: string) => ({ action, noCompensation: action === uncompensated });
    const definition = { next: { ...define('T1'), next: { ...define('T2'), next: define('T3') } } };
    const orchestrator = new exports.TransactionOrchestrator({ id: randomUUID(), definition });
    const transaction = await orchestrator.beginTransaction({
      transactionId: randomUUID(),
      handler,
    });
    orchestrator.resume(transaction).then(() => ended.add(customer));
  }
  async function settle(): Promise<void> {
    while (held.size + ended.size < 2) await sleep(1);
  }
  await settle();
  for (const customer of turns) {
    held.get(customer)!();
    held.delete(customer);
    await settle();
  }
  return { log, stock, waiting: [...held.keys()].sort() };
}

const runs: object[] = [];
async function explore(rules: Case, turns: readonly number[]): Promise<void> {
  const { log, stock, waiting } = await run(rules, turns);
  if (waiting.length === 0) runs.push({ ...rules, stock, log });
  for (const customer of waiting) await explore(rules, [...turns, customer]);
}
for (const failsAt of ['none', 'T2', 'T3'])
  await explore({ failsAt, compensatesFailure: false }, []);
await explore({ failsAt: 'T2', compensatesFailure: true }, []);
writeRecording(new URL('../recordings/medusa.json', import.meta.url), version, runs);
