/** Records the npm package hyparquet-writer. Pass a directory in which it is installed. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { createDraw } from '#core/random.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { COLUMNS, ORDERS, type Order } from '../../orders.ts';

const { version } = loadReference('hyparquet-writer');
const load = createRequire(resolve(process.argv[2]!, 'package.json'));
const { encodeNestedValues } = load('hyparquet-writer/src/dremel.js');
const { getSchemaPath } = load('hyparquet/src/schema.js');

const defineList = (name: string) => [
  { name, repetition_type: 'OPTIONAL', converted_type: 'LIST', num_children: 1 },
  { name: 'list', repetition_type: 'REPEATED', num_children: 1 },
];
const SCHEMA = [
  { name: 'order', num_children: 1 },
  ...defineList('items'),
  { name: 'element', repetition_type: 'REQUIRED', num_children: 2 },
  { name: 'sku', repetition_type: 'REQUIRED', type: 'BYTE_ARRAY' },
  ...defineList('tags'),
  { name: 'element', repetition_type: 'REQUIRED', type: 'BYTE_ARRAY' },
];
const PATHS = {
  sku: ['items', 'list', 'element', 'sku'],
  tags: ['items', 'list', 'element', 'tags', 'list', 'element'],
};

const draw = createDraw(1);
const drawLetter = () => String.fromCharCode(97 + draw(26));
const drawList = <Element>(drawElement: () => Element) =>
  draw(5) === 0 ? null : Array.from({ length: draw(4) }, drawElement);
const drawOrder = (): Order => ({
  items: drawList(() => ({ sku: drawLetter(), tags: drawList(drawLetter) })),
});

const batches = [
  ORDERS,
  ...Array.from({ length: 20 }, () => Array.from({ length: 10 }, drawOrder)),
];
const runs = batches.flatMap((orders) =>
  COLUMNS.map((column) => {
    const { repetitionLevels, definitionLevels, values } = encodeNestedValues(
      getSchemaPath(SCHEMA, PATHS[column]),
      orders.map(({ items }) => items),
    );
    return { column, orders, repetitionLevels, definitionLevels, values };
  }),
);
writeRecording(new URL('../recordings/hyparquet.json', import.meta.url), version, runs);
