/** Records where kube-scheduler binds pods. Needs conda-forge's kubernetes-server and etcd. */
import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';
import { startControlPlane } from '#pieces/kit/testing/kubernetes.ts';
import { createDraw } from '#topics/overload/engine/chance.ts';

const GPU = 'example.com/gpu';
const PODS = '/api/v1/namespaces/default/pods';
const STRATEGIES = ['LeastAllocated', 'MostAllocated'];
const { version, kubeconfig, write, start, call } = await startControlPlane();

const configuration = {
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  clientConnection: { kubeconfig },
  leaderElection: { leaderElect: false },
  profiles: STRATEGIES.map((type) => ({
    schedulerName: type.toLowerCase(),
    pluginConfig: [
      {
        name: 'NodeResourcesFit',
        args: { scoringStrategy: { type, resources: [{ name: GPU, weight: 1 }] } },
      },
    ],
  })),
};
start('kube-scheduler', [
  `--config=${write('scheduler.json', JSON.stringify(configuration))}`,
  '--secure-port=0',
]);
for (const name of ['0', '1']) {
  const capacity = { cpu: '64', memory: '256Gi', pods: '110', [GPU]: '4' };
  await call('POST', '/api/v1/nodes', { metadata: { name }, status: { capacity } });
}

let pods = 0;

/** Creates a pod, and returns its node, or “-” if the scheduler finds none. */
async function place(strategy: string, gpus: number): Promise<string> {
  const name = `pod-${pods++}`;
  const containers = [{ name, image: 'none', resources: { limits: { [GPU]: gpus } } }];
  const schedulerName = strategy.toLowerCase();
  await call('POST', PODS, { metadata: { name }, spec: { schedulerName, containers } });
  for (;;) {
    await sleep(30);
    const { spec, status } = JSON.parse(await call('GET', `${PODS}/${name}`));
    if (spec.nodeName) return spec.nodeName;
    if (status.conditions?.[0]?.reason !== 'Unschedulable') continue;
    await call('DELETE', `${PODS}/${name}`);
    return '-';
  }
}

const draw = createDraw(1);
const histories = [
  Array(12).fill(1),
  [1, 1, 4],
  ...Array.from({ length: 18 }, (_, run) =>
    Array.from({ length: 6 }, (_, pod) => 1 + Math.floor(4 * draw('work', run, pod) ** 2)),
  ),
];
const runs = [];
for (const strategy of STRATEGIES)
  for (const gpus of histories) {
    let nodes = '';
    for (const count of gpus) nodes += await place(strategy, count);
    runs.push({ strategy, gpus: gpus.join(''), nodes });
    await call('DELETE', `${PODS}?gracePeriodSeconds=0`);
    await sleep(500);
  }
writeRecording(new URL('../recordings/kube-scheduler.json', import.meta.url), version, runs);
