/** Records connections through a Linux bridge and NAT. Needs iptables; pass the path of a Python. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork, LINUX_VERSION } from '#pieces/kit/testing/network.ts';

isolateNetwork();
const runs = runPython<object[]>(new URL('connections.py', import.meta.url), null);
writeRecording(new URL('../recordings/linux.json', import.meta.url), LINUX_VERSION, runs);
