/** Records how aioquic treats a new client address. Pass the path of a Python with aioquic. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork } from '#pieces/kit/testing/network.ts';

isolateNetwork();
const script = new URL('migrate.py', import.meta.url);
const { version, runs } = runPython<{ version: string; runs: object[] }>(script, null);
writeRecording(new URL('../recordings/aioquic.json', import.meta.url), version, runs);
