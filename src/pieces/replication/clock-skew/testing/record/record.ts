/** Records ntplib's estimates under every setting. Pass the path of a Python that has ntplib. */
import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { OUTWARD_DELAYS, SKEWS } from '../../model.ts';

const exchanges = SKEWS.flatMap((skew) =>
  OUTWARD_DELAYS.map((outward) => ({
    config: { skew, outward },
    t1: 245 + skew,
    t2: 245 + outward,
    t3: 247 + outward,
    t4: 275 + skew,
  })),
);
const runs = runPython<object[]>(new URL('offsets.py', import.meta.url), exchanges);
writeRecording(new URL('../recordings/ntplib.json', import.meta.url), 'ntplib 0.3.3', runs);
