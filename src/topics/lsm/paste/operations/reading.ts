import { formatInteger } from '#core/format.ts';
import type { SlicedTask } from '#core/slices.ts';
import type { Answer, Grammar } from '#paste/reading.ts';
import { parseOperationName } from './columns.ts';
import { type CsvError, parseCsv } from './csv.ts';

/** Further errors are only counted. */
const MAX_LISTED_ERRORS = 5;
function formatErrors(errors: readonly CsvError[]): readonly string[] {
  const named = errors
    .slice(0, MAX_LISTED_ERRORS)
    .map(({ line, message }) => `Line ${line}, which is left out: ${message}.`);
  const more = errors.length - named.length;
  return more > 0
    ? [...named, `${formatInteger(more)} more lines, which are left out too.`]
    : named;
}

/** Operations on a store that a reader brings as a table; the figure runs them. */
export const operationsGrammar: Grammar = {
  samples: [{ name: 'Operations', text: 'op,key,valueBytes\nput,apple,1000\nget,apple,' }],
  // Some four million operations.
  maxBytes: 100e6,
  recognises: ({ text }) => parseOperationName(text.split(/[,;\t|]/)[0] ?? '') !== undefined,
  *read(text): SlicedTask<number, Answer> {
    const { workload, errors, lines } = yield* parseCsv(text.lines);
    const { operations, keys } = workload;
    const count = operations.ops.length;
    const counts = `${formatInteger(count)} ${count === 1 ? 'operation' : 'operations'} over ${formatInteger(keys)} ${keys === 1 ? 'key' : 'keys'}`;
    return {
      ...(count > 0 && { verdict: 'Your table can be run.' }),
      summary:
        count === 0 ? null : `The figure shows the beginning of ${counts}, in a small store.`,
      advice: [],
      facts: { operations: count, keys },
      lines,
      missing: [
        ...formatErrors(errors),
        ...(count === 0 ? ['What to run: a line for each operation, such as put,apple,1000.'] : []),
      ],
      visualization: count === 0 ? null : { scenario: 'local-csv', config: workload, frame: 0 },
    };
  },
};
