/** Records two increments. Needs `mongod`; pass a directory with the npm package `mongodb`. */
import { writeRecording } from '#core/testing/recorder.ts';
import { type CounterState, counterEngine } from '../../engine.ts';
import { startMongoDb } from '../../second/testing/record/mongodb.ts';

const { client, stop } = await startMongoDb();
const counters = client.db('test').collection('counters');
const sessions = [client.startSession(), client.startSession()];

function listOrders(state: CounterState): number[][] {
  const actions = counterEngine.enabled(state);
  if (actions.length === 0) return [state.operations.map(({ transaction }) => transaction)];
  return actions.flatMap((action) => listOrders(counterEngine.step(state, action).state));
}

async function runPlain(order: readonly number[]): Promise<number> {
  const id = { _id: `plain ${order}` };
  await counters.insertMany([{ ...id, value: 10 }]);
  const clients = sessions.map(() => ({ steps: 0, read: 0 }));
  for (const own of order.map((turn) => clients[turn]!)) {
    if (own.steps === 0) own.read = (await counters.findOne(id, {})).value;
    if (own.steps === 1) await counters.updateOne(id, { $set: { value: own.read + 1 } }, {});
    own.steps++;
  }
  return (await counters.findOne(id, {})).value;
}

async function runTransactions(order: readonly number[]): Promise<object> {
  const id = { _id: `${order}` };
  await counters.insertMany([{ ...id, value: 10 }]);
  const clients = sessions.map((session) => ({ session, steps: 0, read: 0 }));
  const results: unknown[] = [];
  for (const own of order.map((turn) => clients[turn]!)) {
    const { session } = own;
    try {
      if (own.steps === 0) {
        session.startTransaction({ readConcern: { level: 'snapshot' } });
        own.read = (await counters.findOne(id, { session })).value;
      }
      if (own.steps === 1)
        await counters.updateOne(id, { $set: { value: own.read + 1 } }, { session });
      if (own.steps === 2) await session.commitTransaction();
      results.push([own.read, 'write', 'commit'][own.steps++]);
    } catch (error) {
      const { code, codeName, errorLabels } = error as Record<string, unknown>;
      results.push({ code, codeName, errorLabels });
      await session.abortTransaction();
      own.steps = 0;
    }
  }
  return { results, stored: (await counters.findOne(id, {})).value };
}

const runs: object[] = [];
for (const order of listOrders(counterEngine.init({ retries: true }, 0)))
  runs.push({ order, ...(await runTransactions(order)), plain: await runPlain(order) });
const { version } = await client.db('admin').command({ buildInfo: 1 });
await client.close();
await stop();
writeRecording(new URL('../recordings/mongodb.json', import.meta.url), `MongoDB ${version}`, runs);
