/** Sends each scenario's writes to OpenSearch. Needs root; pass a conda environment with `opensearch`. */

import { writeRecording } from '#core/testing/recorder.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { type ConsumerState, getKey } from '../../engine.ts';
import second from '../../runs.ts';
import { startOpenSearch } from './opensearch.ts';

const environment = process.argv[2];
if (!environment) throw new Error('Pass the directory of a conda environment with opensearch.');
const { version, request, stop } = await startOpenSearch(environment);

const runs: object[] = [];
for (const scenario of second.scenarios) {
  const last: ConsumerState = computeFrames(scenario, createMainRun(scenario)).at(-1)!.state;
  const writes: [offset: number, status: number, stored: number][] = [];
  for (const { version: offset } of last.writes) {
    const path = `/${scenario.id}/_doc/${getKey(offset)}`;
    const query = last.config.checksVersion ? `?version_type=external&version=${offset}` : '';
    const { status } = await request('PUT', path + query, { offset });
    const { _source } = await (await request('GET', path)).json();
    writes.push([offset, status, _source.offset]);
  }
  runs.push({ id: scenario.id, writes });
}
writeRecording(new URL('../recordings/opensearch.json', import.meta.url), version, runs);
await stop();
