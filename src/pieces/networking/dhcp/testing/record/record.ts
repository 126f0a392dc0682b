/** Records two DHCP clients. Needs dnsmasq and busybox; pass the path of a Python. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork } from '#pieces/kit/testing/network.ts';

isolateNetwork();
const script = new URL('leases.py', import.meta.url);
const { version, runs } = runPython<{ version: string; runs: object[] }>(script, null);
writeRecording(new URL('../recordings/dnsmasq.json', import.meta.url), version, runs);
