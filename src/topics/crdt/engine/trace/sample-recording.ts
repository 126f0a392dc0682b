import { runInSlices, type SlicedTask } from '../../../../lab/slices.ts';
import { writeSample } from '../replay/sample.ts';
import { compileTrace } from '../replay/trace.ts';
import { type Recording, record } from './record.ts';

/** The sample, written and replayed where this is called; a page can answer in between. */
export const recordSample = (): Promise<Recording> => runInSlices(recorded());

function* recorded(): SlicedTask<unknown, Recording> {
  const trace = compileTrace(yield* writeSample());
  yield;
  return yield* record('The sample', trace, 'fugue');
}
