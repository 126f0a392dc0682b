/** Records when Linux's TCP and aioquic deliver data. Pass the path of a Python with aioquic. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork, LINUX_VERSION } from '#pieces/kit/testing/network.ts';

isolateNetwork();
const script = new URL('deliveries.py', import.meta.url);
const { version, runs } = runPython<{ version: string; runs: object[] }>(script, null);
writeRecording(
  new URL('../recordings/deliveries.json', import.meta.url),
  `${LINUX_VERSION}, ${version}`,
  runs,
);
