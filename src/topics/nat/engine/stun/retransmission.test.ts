import { expect, test } from 'vitest';
import { getRetransmissionSchedule } from './retransmission.ts';

test('the times of RFC 8489 §6.2.1', () => {
  expect(getRetransmissionSchedule()).toEqual({
    sendTimes: [0, 500, 1500, 3500, 7500, 15500, 31500],
    timeoutAt: 39500,
  });
});

test('another RTO stretches all of them', () => {
  const { sendTimes, timeoutAt } = getRetransmissionSchedule({ rto: 50 });
  expect(sendTimes).toEqual([0, 50, 150, 350, 750, 1550, 3150]);
  expect(timeoutAt).toBe(3950);
});
