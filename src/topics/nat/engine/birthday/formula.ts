/** Number of ports that a NAT may assign: 1024 to 65535. */
export const PORT_COUNT = 64_512;
/** Seed whose first trial hits within the median number of guesses. */
export const DEMO_SEED = 104;

/**
 * The exact chance that `probes` different guesses among `population` hit at least one of `open`:
 * 1 − ∏ (N − n − i) / (N − i). From 0 to 1.
 */
export function computeHitProbability(
  open: number,
  probes: number,
  population = PORT_COUNT,
): number {
  if (open <= 0 || probes <= 0) return 0;
  if (open + probes > population) return 1;
  let logMissProbability = 0;
  for (let i = 0; i < probes; i += 1) logMissProbability += Math.log1p(-open / (population - i));
  return -Math.expm1(logMissProbability);
}
