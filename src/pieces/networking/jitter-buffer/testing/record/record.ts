/** Records the jitter that aiortc reports for the trace. Pass the path of a Python with aiortc. */
import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { getArrival, INTERVAL_MS, PACKETS } from '../../trace.ts';

const { version, jitterMs } = runPython<{ version: string; jitterMs: number[] }>(
  new URL('estimate.py', import.meta.url),
  PACKETS.map((packet) => [packet * INTERVAL_MS, getArrival(packet)]),
);
writeRecording(new URL('../recordings/aiortc.json', import.meta.url), version, [{ jitterMs }]);
