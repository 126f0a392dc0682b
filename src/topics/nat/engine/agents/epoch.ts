/** NAT-PMP gateway uptime (`epoch`) and the client's clock on receipt (`at`), both in seconds. */
export interface EpochSample {
  readonly epoch: number;
  readonly at: number;
}

/**
 * Whether a NAT-PMP gateway has lost its table between two packets, so that every mapping has
 * to be renewed at once: its count is more than two seconds behind 7/8 of the time. RFC 6886 §3.6.
 */
export function hasGatewayRebooted(last: EpochSample, next: EpochSample): boolean {
  const expected = last.epoch + (7 / 8) * (next.at - last.at);
  return next.epoch < expected - 2;
}
