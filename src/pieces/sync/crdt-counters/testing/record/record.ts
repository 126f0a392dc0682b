import * as fc from 'fast-check';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { listSteps } from '../../../../kit/testing/main-run.ts';
import { type CrdtType, NAMES } from '../../crdt.ts';
import { type CounterAction, type CounterState, counterEngine } from '../../engine.ts';
import piece from '../../piece.ts';

interface Reference {
  inc(): void;
  dec(): void;
  add(item: string): void;
  remove(item: string): void;
  state(): unknown;
  apply(state: unknown): void;
  value(): number | Set<string>;
}
const { exports: getType, version } =
  loadReference<(type: string) => (id: string) => Reference>('delta-crdts');
const LIBRARY_TYPES = { 'g-counter': 'gcounter', 'pn-counter': 'pncounter', 'or-set': 'aworset' };

/** Lists the replicas' values after each action. The value of a set is its size. */
function run(type: string, actions: readonly CounterAction[]): number[][] {
  const replicas = NAMES.map((name) => getType(type)(name));
  const message = { to: 0, copy: getType(type)('message') };
  return actions.map((action) => {
    if (action.type === 'send') {
      message.to = action.to;
      message.copy = getType(type)('message');
      message.copy.apply(replicas[action.from]!.state());
    }
    if (action.type === 'send' || action.type === 'repeat')
      replicas[message.to]!.apply(message.copy.state());
    else if (type.endsWith('set')) replicas[action.replica]![action.type]('milk');
    else replicas[action.replica]![action.type === 'add' ? 'inc' : 'dec']();
    return replicas
      .map((replica) => replica.value())
      .map((value) => (typeof value === 'number' ? value : value.size));
  });
}

function chooseActions(type: CrdtType, choices: readonly number[]): CounterAction[] {
  let state = counterEngine.init({ type }, 1);
  return choices.map((choice) => {
    const enabled = counterEngine.enabled(state);
    const action = enabled[choice % enabled.length]!;
    state = counterEngine.step(state, action).state;
    return action;
  });
}

const samples = await fc.sample(fc.array(fc.nat(), { minLength: 20, maxLength: 20 }), {
  seed: 1,
  numRuns: 10,
});
const runs = piece.scenarios.flatMap(({ id, config }) => {
  const type: CrdtType = config.type;
  const preset = listSteps<CounterState, CounterAction>(piece, id).map(({ action }) => action);
  return [preset, ...samples.map((choices) => chooseActions(type, choices))].map((actions) => ({
    type,
    actions,
    values: run(LIBRARY_TYPES[type], actions),
    twoPhase: type === 'or-set' ? run('2pset', actions) : null,
  }));
});
writeRecording(new URL('../recordings/delta-crdts.json', import.meta.url), version, runs);
