import type { SimConfig, SimEvent } from './types.ts';

/** The facts that captions state about the write-ahead log. */

export const logsWrites = ({ rules }: SimConfig): boolean => !rules.skipLog;

/** Counts the writes that this crash loses for good. Those of earlier crashes do not count. */
export const countLostWrites = ({
  lost,
  logged,
}: Extract<SimEvent, { kind: 'crashed' }>): number => (logged > 0 ? 0 : lost);
