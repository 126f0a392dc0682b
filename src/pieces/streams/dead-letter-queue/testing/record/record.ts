/** Records a quorum queue. Needs `rabbitmq-server`; pass a directory with the npm package `amqplib`. */

import { setTimeout as sleep } from 'node:timers/promises';
import { range } from 'd3-array';
import { writeRecording } from '#core/testing/recorder.ts';
import { startRabbitMq } from './rabbitmq.ts';

const MAX_DELIVERIES = 12;
const SETTLE_MS = 150;
const { channel, version, stop } = await startRabbitMq();

async function record(attempts: number): Promise<object> {
  const [queue, deadLetters] = [`orders-${attempts}`, `dead-${attempts}`];
  await channel.assertQueue(deadLetters);
  await channel.assertQueue(queue, {
    arguments: {
      'x-queue-type': 'quorum',
      // The limit does not count the first delivery.
      'x-delivery-limit': attempts - 1,
      'x-dead-letter-exchange': '',
      'x-dead-letter-routing-key': deadLetters,
    },
  });
  for (const order of range(1, 10)) channel.sendToQueue(queue, Buffer.from(`${order}`));
  const deliveries: number[] = [];
  async function consume(hasBug: boolean): Promise<void> {
    while (deliveries.length < MAX_DELIVERIES) {
      await sleep(SETTLE_MS);
      const message = await channel.get(queue);
      if (!message) return;
      const order = Number(message.content.toString());
      deliveries.push(order);
      if (hasBug && order === 3) channel.reject(message, true);
      else channel.ack(message);
    }
  }
  await consume(true);
  const dead = await channel.get(deadLetters);
  if (dead) {
    channel.sendToQueue(queue, dead.content);
    channel.ack(dead);
    await consume(false);
  }
  return { attempts, deliveries };
}

writeRecording(new URL('../recordings/rabbitmq.json', import.meta.url), version, [
  await record(1),
  await record(3),
  await record(1000),
]);
await stop();
