/** Records KafkaJS's default partitioner. Pass a directory in which `kafkajs` is installed. */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { RECORDED_KEYS } from '../keys.ts';

type Partitioner = (request: object) => number;
const { exports, version } = loadReference<{ Partitioners: { DefaultPartitioner(): Partitioner } }>(
  'kafkajs',
);
const partition = exports.Partitioners.DefaultPartitioner();

const runs = [3, 4].map((count) => {
  const partitionMetadata = Array.from({ length: count }, (_, partitionId) => ({
    partitionId,
    leader: 0,
  }));
  const targets = RECORDED_KEYS.map((key) =>
    partition({ topic: 'orders', partitionMetadata, message: { key } }),
  );
  return { count, targets: targets.join('') };
});
writeRecording(new URL('../recordings/kafkajs.json', import.meta.url), version, runs);
