import { applyEvent, type ExactConfiguration } from '../../exact-configuration.ts';
import type { Bit, Protocol } from '../../protocol.ts';
import type { Measurement } from '../engine.ts';
import type { Schedule } from './schedulers.ts';

/**
 * Runs a schedule until the first decision, measuring at each checkpoint (step counts, ascending).
 */
export function measureSchedule(
  protocol: Protocol,
  start: ExactConfiguration,
  schedule: Schedule,
  checkpoints: readonly number[],
): readonly Measurement[] {
  const measurements: Measurement[] = [];
  let configuration = start;
  /** Step in which each buffered message was sent, keyed by object identity. */
  let sentAt = new Map(configuration.buffer.map((envelope) => [envelope, 0]));
  let [steps, wait] = [0, 0];
  let value: Bit | null = null;
  const getLongestDelay = () => Math.max(wait, ...[...sentAt.values()].map((at) => steps - at));
  for (const event of schedule) {
    configuration = applyEvent(protocol, configuration, event);
    steps += 1;
    wait = getLongestDelay();
    const before = sentAt;
    sentAt = new Map(
      configuration.buffer.map((envelope) => [envelope, before.get(envelope) ?? steps]),
    );
    value = configuration.localStates.find(({ output }) => output !== null)?.output ?? null;
    if (value !== null) break;
    if (checkpoints.includes(steps)) measurements.push({ steps, value, wait });
    if (steps === checkpoints.at(-1)) break;
  }
  while (measurements.length < checkpoints.length) measurements.push({ steps, value, wait });
  return measurements;
}
