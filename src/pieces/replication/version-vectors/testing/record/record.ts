/** Records two registers of the npm package delta-crdts. Pass a directory in which it is installed. */

import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { type CartAction, ITEMS } from '../../engine.ts';
import piece from '../../piece.ts';

interface Register<Value> {
  write(...values: unknown[]): void;
  value(): Value;
  state(): unknown;
  apply(state: unknown): void;
}
const { exports: getType, version } =
  loadReference<<Value>(type: string) => (id: string) => Register<Value>>('delta-crdts');

/** Added to every timestamp, because the package ignores those below 0. */
const EPOCH = 100;

function play(actions: readonly CartAction[], lag: number): object[] {
  const multi = ['A', 'B'].map((id) => getType<Set<string[]>>('mvreg')(id));
  const last = ['A', 'B'].map((id) => getType<string | null>('lwwreg')(id));
  const unused = ITEMS.map((items) => [...items]);
  return actions.map(({ type, replica }, step) => {
    if (type === 'send') {
      for (const pair of [multi, last]) pair[1 - replica]!.apply(pair[replica]!.state());
    } else {
      const item = unused[replica]!.shift()!;
      const items = type === 'add' ? [item] : [];
      multi[replica]!.write([...new Set([...multi[replica]!.value(), items].flat())]);
      const cart = [last[replica]!.value() ?? [], items].flat().join();
      last[replica]!.write(EPOCH + step + 1 - replica * lag, cart);
    }
    return {
      siblings: multi.map((register) =>
        [...register.value()]
          .map((cart) => cart.toSorted().join())
          .toSorted()
          .join(' | '),
      ),
      last: last.map((register) => register.value() ?? ''),
    };
  });
}

const runs = piece.scenarios.flatMap((scenario) => {
  const actions = computeFrames(scenario, createMainRun(scenario))
    .slice(1)
    .map(({ action }) => action as CartAction);
  return [0, 5].map((lag) => ({ id: scenario.id, lag, steps: play(actions, lag) }));
});
writeRecording(new URL('../recordings/delta-crdts.json', import.meta.url), version, runs);
