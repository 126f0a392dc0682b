import { definePiece } from '../../kit/piece.ts';
import {
  type ColumnConfig,
  type ColumnState,
  columnCourse,
  columnEngine,
  configSchema,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: ColumnState };

const RUN = {
  configSchema,
  describeConfig: ({ column, omitted, orders }: ColumnConfig) => ({
    title:
      orders ?? `Column ${column}, ${omitted === 'none' ? 'both levels' : `no ${omitted} levels`}`,
    summary: 'A writer shreds nested orders into a column, and a reader assembles them again.',
  }),
  course: columnCourse,
  labels: {
    first: ({ state }: AtFrame) => state.writtenCount === 1,
    values: ({ state }: AtFrame) => state.writtenCount === 3,
    shredded: ({ state }: AtFrame) => state.writtenCount === state.entries.length,
    reading: ({ state }: AtFrame) => state.readCount === 1,
    assembled: ({ state }: AtFrame) => state.readCount === state.entries.length,
  },
  phases: { write: 0, 'read back': 'reading' },
  poster: 'assembled',
};

export default definePiece({
  ...listing,
  figureTitle: 'Nested orders in a flat column',
  engine: columnEngine,
  runs: {
    dremel: {
      ...RUN,
      title: 'Both levels',
      config: { column: 'tags', omitted: 'none' },
      isNarrated: true,
      opening: {
        from: 'shredded',
        prompt:
          'The tags of four orders are now one flat column. Can a reader restore the nesting from it alone?',
        buttonLabel: 'Read it back',
      },
      next: { buttonLabel: 'Leave out r', scenario: 'dremel-no-repetition', from: 7 },
    },
    'dremel-no-repetition': {
      ...RUN,
      title: 'No repetition levels',
      summary: 'Without repetition levels, a reader cannot tell where an order ends.',
      config: { column: 'tags', omitted: 'repetition' },
    },
    'dremel-no-definition': {
      ...RUN,
      title: 'No definition levels',
      summary: 'Without definition levels, a reader cannot tell an empty list from a null one.',
      config: { column: 'tags', omitted: 'definition' },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'hyparquet-writer 0.17',
    result:
      'The Parquet library hyparquet-writer 0.17.0 computes the same levels and values for the sku and tags columns of 204 orders: the figure’s four, and 200 random ones. Assembling its levels restores every order.',
    limits:
      'Both lists are optional, and their elements cannot be null. Maps and the binary encoding of levels are not modelled.',
  },
});
