import { getPackageVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { listValues, ORDERS, STRIDES } from '../../model.ts';
import { measure } from './measure.ts';

const runs = ORDERS.flatMap((order) =>
  STRIDES.map((stride) => ({ config: { order, stride }, ...measure(listValues(order), stride) })),
);
const url = new URL('../recordings/cachegrind.json', import.meta.url);
writeRecording(url, getPackageVersion('valgrind'), runs);
