/** Starts a DBOS workflow and exits at the crash point. Without a crash point, recovers the workflow. */
import { loadReference } from '#core/testing/recorder.ts';

type Task = () => Promise<void>;
const { DBOS } = loadReference<{
  DBOS: {
    setConfig(config: object): void;
    launch: Task;
    shutdown: Task;
    registerWorkflow(workflow: Task, options: { name: string }): Task;
    runStep(step: Task, options: { name: string }): Promise<void>;
    withNextWorkflowID(id: string, workflow: Task): Promise<void>;
    retrieveWorkflow(id: string): { getResult: Task };
  };
}>('@dbos-inc/dbos-sdk').exports;
const [systemDatabaseUrl, id, steps, crash] = process.argv.slice(3) as [
  string,
  string,
  string,
  string?,
];

function reach(point: string): void {
  if (point !== crash) return;
  console.log('> crash');
  process.exit();
}

async function causeEffect(name: string): Promise<void> {
  console.log(`> effect ${name}`);
  reach(`in:${name}`);
}

async function order(): Promise<void> {
  for (const name of steps.split(',')) {
    await DBOS.runStep(() => causeEffect(name), { name });
    reach(`after:${name}`);
  }
}

const workflow = DBOS.registerWorkflow(order, { name: 'order' });
DBOS.setConfig({ name: 'shop', systemDatabaseUrl, applicationVersion: '1', runAdminServer: false });
await DBOS.launch();
try {
  await (crash ? DBOS.withNextWorkflowID(id, workflow) : DBOS.retrieveWorkflow(id).getResult());
  console.log('> done');
} catch (error) {
  console.log(`> error ${(error as Error).message}`);
}
await DBOS.shutdown();
