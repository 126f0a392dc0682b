/** Records the ReplicaSet controller. Needs conda-forge's kubernetes-server and etcd. */

import { writeRecording } from '#core/testing/recorder.ts';
import { startControlPlane } from '#pieces/kit/testing/kubernetes.ts';

const PODS = '/api/v1/namespaces/default/pods';
const SETS = '/apis/apps/v1/namespaces/default/replicasets';
/** A number sets `replicas`. */
const STEPS = [
  'crash delete restart 5 delete 3 delete',
  'crash 5 3 restart',
  'crash 5 delete delete restart',
  'crash delete 3 restart 5 3',
]
  .join(' ')
  .split(' ');

const { version, kubeconfig, start, call } = await startControlPlane();
const startController = () =>
  start('kube-controller-manager', [
    `--kubeconfig=${kubeconfig}`,
    '--controllers=replicaset',
    '--leader-elect=false',
    '--secure-port=0',
  ]);
const listPods = async () => JSON.parse(await call('GET', PODS));

/** Lists the types of the pod events since a resource version, after a time to settle. */
async function watch(since: string, seconds: number): Promise<readonly string[]> {
  const path = `${PODS}?watch=1&resourceVersion=${since}&timeoutSeconds=${seconds}`;
  const lines = (await call('GET', path)).split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line).type);
}

const labels = { app: 'web' };
await call('POST', SETS, {
  metadata: { name: 'web' },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'none' }] } },
  },
});
let controller = startController();
await watch('0', 12);

const runs = [];
for (const step of STEPS) {
  const { metadata, items } = await listPods();
  if (step === 'crash') controller.kill('SIGKILL');
  else if (step === 'restart') controller = startController();
  else if (step === 'delete') await call('DELETE', `${PODS}/${items[0].metadata.name}`);
  else await call('PATCH', `${SETS}/web`, { spec: { replicas: Number(step) } });
  const events = await watch(metadata.resourceVersion, step === 'restart' ? 12 : 2);
  const created = events.filter((type) => type === 'ADDED').length;
  runs.push({ step, created, pods: (await listPods()).items.length });
}
writeRecording(new URL('../recordings/replicaset.json', import.meta.url), version, runs);
