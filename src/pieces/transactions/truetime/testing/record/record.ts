import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import type { ClockEvent } from '../../second/model.ts';

interface Timestamp {
  millis(): number;
  counter(): number;
}
const { exports: actual, version } = loadReference<{
  Timestamp: {
    new (millis: number, counter: number, node: string): Timestamp;
    send(): Timestamp;
    recv(message: Timestamp): Timestamp;
  };
  makeClock(timestamp: Timestamp): object;
  setClock(clock: object): void;
}>('@actual-app/crdt');

const commit = (node: number, time: number): ClockEvent => ({ node, time, isReceipt: false });
const receive = (time: number): ClockEvent => ({ node: 1, time, isReceipt: true });
const HISTORIES = [
  [commit(0, 10), receive(12), commit(1, 13), commit(1, 18)],
  [commit(0, 10), commit(1, 13)],
  [commit(0, 10), commit(1, 11), receive(13), receive(15), commit(0, 16), receive(18)],
];

function record(events: readonly ClockEvent[], errors: readonly number[]): object {
  const latest = ['A', 'B'].map((name) => new actual.Timestamp(0, 0, name));
  const clocks = latest.map((timestamp) => actual.makeClock(timestamp));
  const stamps = events.map(({ node, time, isReceipt }) => {
    Date.now = () => time + errors[node]!;
    actual.setClock(clocks[node]!);
    const stamp = isReceipt ? actual.Timestamp.recv(latest[0]!) : actual.Timestamp.send();
    latest[node] = stamp;
    return [stamp.millis(), stamp.counter()];
  });
  return { errors, events, stamps };
}

const runs = [-4, -3, -2, -1, 0, 1, 2, 3, 4].flatMap((error) =>
  HISTORIES.map((events) => record(events, [3, error])),
);
writeRecording(new URL('../recordings/actual.json', import.meta.url), version, runs);
