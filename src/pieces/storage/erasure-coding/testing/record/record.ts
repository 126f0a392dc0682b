/** Records the XOR of ISA-L. Pass the directory in which the library is installed. */

import { runC } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { DATA } from '../../model.ts';

const prefix = process.argv[2];
const flags = [`-I${prefix}/include`, `-L${prefix}/lib`, `-Wl,-rpath,${prefix}/lib`, '-lisal'];
const combine = (values: readonly number[]) =>
  runC(new URL('xor.c', import.meta.url), flags, [values.map(String)])[0] as {
    value: number;
    version: string;
  };

const parity = combine(DATA);
const shards = [...DATA, parity.value];
writeRecording(
  new URL('../recordings/isa-l.json', import.meta.url),
  parity.version,
  shards.map((_, lost) => ({ lost, value: combine(shards.toSpliced(lost, 1)).value })),
);
