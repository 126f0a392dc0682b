import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork, LINUX_VERSION } from '#pieces/kit/testing/network.ts';

isolateNetwork();
const changes = ['move', 'rebind'];
const quic = runPython<{ version: string; runs: object[] }>(
  new URL('quic_download.py', import.meta.url),
  changes,
);
const tcp = runPython<object[]>(new URL('tcp_download.py', import.meta.url), changes);
writeRecording(
  new URL('../recordings/downloads.json', import.meta.url),
  `${quic.version}, ${LINUX_VERSION}`,
  changes.map((change, i) => ({ change, quic: quic.runs[i], tcp: tcp[i] })),
);
