/** Runs the recorded requests through `queues.py`. Pass the path of a Python that has SimPy. */

import { runPython } from '#core/testing/python.ts';
import { loadRecording, saveRecording } from '#core/testing/recorded.ts';

const url = new URL('../../engine/testing/recordings/queue-simpy.json.gz', import.meta.url);
const recording = loadRecording<{ cases: { id: string; config: object; requests: object[] }[] }>(
  url,
);
const inputs = recording.cases.map(({ id, config, requests }) => ({ id, config, requests }));
const results = runPython<object>(new URL('queues.py', import.meta.url), inputs);
saveRecording(url, JSON.stringify({ ...recording, ...results }));
