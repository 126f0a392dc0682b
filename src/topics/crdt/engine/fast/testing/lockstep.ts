import { type Algorithm, type ListElement, toKey } from '../../algorithm.ts';
import { createNetwork, deleteAt, deliver, listMissing, type Network } from '../../replica.ts';
import { typeForward } from '../../script.ts';
import { type History, SeededRandom } from '../../testing/histories.ts';

/**
 * Edit at replica `r`, or a delivery. `place` is an index, taken modulo the number of valid ones.
 */
export type TestAction =
  | { readonly kind: 'insert'; readonly r: number; readonly place: number; readonly text: string }
  | { readonly kind: 'erase'; readonly r: number; readonly place: number; readonly count: number }
  /** One-way delivery of at most `limit` operations; by default of all. */
  | { readonly kind: 'send'; readonly from: number; readonly to: number; readonly limit?: number };

/** Replicas of one text in an implementation under test; `r` is a replica index. */
export interface TestReplicas {
  insert(r: number, at: number, text: string): void;
  erase(r: number, at: number, count: number): void;
  send(from: number, to: number, limit?: number): void;
  length(r: number): number;
  /** Returns one line per element in list order, tombstones included, and then the clock. */
  dump(r: number): readonly string[];
}

type ComparedElement = Omit<ListElement, 'rightOrigin'>;

/** Formats all fields of an element that the implementations have to agree on. */
function formatElement({
  id,
  time,
  value,
  parent,
  side,
  leftOrigin,
  deleted,
}: ComparedElement): string {
  const of = `${toKey(id)}@${time} ${side} of ${toKey(parent)} behind ${toKey(leftOrigin)}`;
  return `${value}${deleted ? '†' : ''} ${of}`;
}

/** Creates replicas of the immutable reference implementation. */
export function createPlainReplicas(algorithm: Algorithm, replicas: number): TestReplicas {
  let network: Network = createNetwork(algorithm, replicas);
  const getDoc = (r: number) => network.replicas[r]!.doc;
  return {
    insert(r, at, text) {
      network = typeForward(network, r, at, text);
    },
    erase(r, at, count) {
      for (let i = 0; i < count; i++) network = deleteAt(network, r, at);
    },
    send(from, to, limit = Number.POSITIVE_INFINITY) {
      for (const message of listMissing(network, from, to).slice(0, limit)) {
        network = deliver(network, to, message);
      }
    },
    length: (r) => getDoc(r).filter(({ deleted }) => !deleted).length,
    dump: (r) => [...getDoc(r).map(formatElement), `clock ${network.replicas[r]!.clock}`],
  };
}

/** Common interface of `FastText` and `PlainText`. */
export interface MutableText<Operation> {
  readonly length: number;
  readonly clock: number;
  insert(at: number, text: string): void;
  delete(at: number, count: number): void;
  apply(operation: Operation): string;
  elements(): Iterable<ComparedElement>;
}

type TextFactory<Operation> = (
  r: number,
  send: (operation: Operation) => void,
) => MutableText<Operation>;

/** Creates mutable replicas that log all operations. `check` is called after every change. */
export function createMutableReplicas<Operation>(
  replicas: number,
  make: TextFactory<Operation>,
  check?: (r: number) => void,
): TestReplicas {
  const logs = Array.from({ length: replicas }, (): Operation[] => []);
  const texts = logs.map((log, r) => make(r, (operation) => log.push(operation)));
  return {
    insert(r, at, text) {
      texts[r]!.insert(at, text);
      check?.(r);
    },
    erase(r, at, count) {
      texts[r]!.delete(at, count);
      check?.(r);
    },
    send(from, to, limit = Number.POSITIVE_INFINITY) {
      let rest = limit;
      for (const operation of logs[from]!) {
        if (rest === 0) return;
        const delivery = texts[to]!.apply(operation);
        if (delivery === 'early') throw new Error(`Replica ${from} sent something early.`);
        if (delivery === 'duplicate') continue;
        logs[to]!.push(operation);
        rest -= 1;
        check?.(to);
      }
    },
    length: (r) => texts[r]!.length,
    dump: (r) => [...Array.from(texts[r]!.elements(), formatElement), `clock ${texts[r]!.clock}`],
  };
}

/**
 * Converts a history of single characters. Some deliveries are partial; a full sync is appended.
 */
export function toTestActions({ steps, replicas }: History): readonly TestAction[] {
  const actions = steps.map((move, i): TestAction => {
    if (move.kind === 'insert') return { ...move, text: String.fromCodePoint(0x61 + (i % 26)) };
    if (move.kind === 'erase') return { ...move, count: 1 };
    return i % 3 === 0 ? move : { ...move, limit: i % 3 };
  });
  return [...actions, ...createFullSync(replicas)];
}

function createFullSync(replicas: number): readonly TestAction[] {
  const last = replicas - 1;
  const others = Array.from({ length: last }, (_, r) => r);
  return [
    ...others.map((from): TestAction => ({ kind: 'send', from, to: last })),
    ...others.map((to): TestAction => ({ kind: 'send', from: last, to })),
  ];
}

/** Generates words typed forwards and backwards, corrections and deliveries, then a full sync. */
export function generateTypingActions(
  seed: number,
  replicas: number,
  count: number,
): readonly TestAction[] {
  const random = new SeededRandom(seed);
  const actions: TestAction[] = [];
  const cursors = new Array<number>(replicas).fill(0);
  while (actions.length < count) {
    const r = random.nextInt(0, replicas - 1);
    if (random.chance(12)) {
      actions.push({ kind: 'send', from: r, to: random.nextOtherReplica(replicas, r) });
      continue;
    }
    if (random.chance(30)) cursors[r] = random.nextInt(0, 400);
    const place = cursors[r]!;
    if (random.chance(30)) {
      const back = random.nextInt(0, 5);
      cursors[r] = Math.max(0, place - back);
      actions.push({ kind: 'erase', r, place: cursors[r]!, count: random.nextInt(1, 6) });
    } else {
      const text = Array.from({ length: random.nextInt(1, 6) }, (_, i) =>
        random.chance(5) ? '🧵' : String.fromCodePoint(0x61 + ((actions.length + i) % 26)),
      ).join('');
      actions.push({ kind: 'insert', r, place, text });
      // A cursor that is not advanced types backwards.
      if (random.chance(80)) cursors[r] = place + [...text].length;
    }
  }
  return [...actions, ...createFullSync(replicas)];
}

/** Length above which histories are compared only after deliveries. */
const MAX_FULLY_COMPARED_ACTIONS = 100;

/**
 * Applies the actions to both implementations, and describes the first difference; `null` if none.
 */
export function findFirstDifference(
  actions: readonly TestAction[],
  ours: TestReplicas,
  theirs: TestReplicas,
) {
  for (const [i, action] of actions.entries()) {
    const r = action.kind === 'send' ? action.to : action.r;
    for (const copies of [ours, theirs]) {
      const length = copies.length(r);
      if (action.kind === 'send') copies.send(action.from, r, action.limit);
      else if (action.kind === 'insert') copies.insert(r, action.place % (length + 1), action.text);
      else if (length > 0) {
        const at = action.place % length;
        copies.erase(r, at, Math.min(action.count, length - at));
      }
    }
    if (actions.length > MAX_FULLY_COMPARED_ACTIONS && action.kind !== 'send') continue;
    const [a, b] = [ours.dump(r), theirs.dump(r)];
    const where = a.findIndex((letter, at) => letter !== b[at]);
    if (where < 0 && a.length === b.length) continue;
    return `after action ${i + 1}, replica ${r} has “${a[where]}” against “${b[where]}” at ${where}`;
  }
  return null;
}
