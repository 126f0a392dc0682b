import { runInSlices, type SlicedTask } from '#core/slices.ts';
import { createSampleTraceSliced } from '../replay/sample.ts';
import { compileTrace } from '../replay/trace.ts';
import { type Recording, recordTrace } from './record.ts';

/**
 * Generates and records the sample on the calling thread, in slices that keep a page responsive.
 */
export const recordSample = (): Promise<Recording> => runInSlices(recordSampleSliced());

function* recordSampleSliced(): SlicedTask<unknown, Recording> {
  const trace = compileTrace(yield* createSampleTraceSliced());
  yield;
  return yield* recordTrace('The sample', trace, 'fugue');
}
