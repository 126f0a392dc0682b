/** Records Cleo's deliveries with JGroups and Automerge. Pass the path of jgroups.jar. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import * as Automerge from '@automerge/automerge';
import { writeRecording } from '#core/testing/recorder.ts';

type Document = Automerge.Doc<Record<number, boolean>>;
const ARRIVALS = ['012', '021', '102', '120', '201', '210'].map((text) => [...text].map(Number));

function runJGroups(order: string, arrivals: readonly number[]): number[][] {
  const source = fileURLToPath(new URL('Chat.java', import.meta.url));
  const args = ['-cp', process.argv[2]!, source, order, arrivals.join()];
  return JSON.parse(execFileSync('java', args, { encoding: 'utf8' }));
}

function runAutomerge(arrivals: readonly number[]): number[][] {
  const changes: Automerge.Change[] = [];
  function send(before: Document): Document {
    const after = Automerge.change(before, (draft) => {
      draft[changes.length] = true;
    });
    changes.push(Automerge.getLastLocalChange(after)!);
    return after;
  }
  const ann = send(Automerge.init());
  const ben = Automerge.clone(ann);
  send(ben);
  send(ann);
  let cleo: Document = Automerge.init();
  return arrivals.map((message) => {
    [cleo] = Automerge.applyChanges(cleo, [changes[message]!]);
    return Object.keys(cleo).map(Number);
  });
}

const runs = ['fifo', 'causal', 'total'].flatMap((order) =>
  ARRIVALS.map((arrivals) => ({
    order,
    arrivals,
    screens: order === 'causal' ? runAutomerge(arrivals) : runJGroups(order, arrivals),
  })),
);
writeRecording(
  new URL('../recordings/deliveries.json', import.meta.url),
  'JGroups 2.12.2, Automerge 3.5.0',
  runs,
);
