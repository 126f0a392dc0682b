export interface RetransmissionSchedule {
  /** Milliseconds from the first transmission. */
  readonly sendTimes: readonly number[];
  /** Time at which the transaction fails without a response, in milliseconds. */
  readonly timeoutAt: number;
}

/** Rc: how often a request is sent in all. */
const MAX_SENDS = 7;
/** Rm: how many RTOs the last one is waited for. */
const FINAL_WAIT_RTOS = 16;

/** Returns the schedule for UDP (RFC 8489 §6.2.1): the interval starts at RTO and doubles. */
export function getRetransmissionSchedule({ rto = 500 } = {}): RetransmissionSchedule {
  const sendTimes = Array.from({ length: MAX_SENDS }, (_, i) => rto * (2 ** i - 1));
  return { sendTimes, timeoutAt: sendTimes.at(-1)! + FINAL_WAIT_RTOS * rto };
}
