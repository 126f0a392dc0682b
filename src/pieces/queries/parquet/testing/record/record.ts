/**
 * Records the pages that DataFusion decodes. Pass a directory in which the npm package
 * hyparquet is installed, and then a Python interpreter that has datafusion and pyarrow.
 *
 * Each page is destroyed in one copy of the file. A query decodes the page if it fails on that copy.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { COLUMNS, createRows, GROUP_ROWS, PAGE_ROWS, SORT_COLUMNS } from '../../model.ts';

interface Reader {
  parquetMetadata(file: ArrayBuffer): {
    row_groups: { columns: { offset_index_offset: bigint }[] }[];
  };
  readOffsetIndex(reader: { view: DataView; offset: number }): {
    page_locations: { offset: bigint; compressed_page_size: number }[];
  };
}
const reader = loadReference<Reader>('hyparquet').exports;

const python = (program: string, argument: string, input = '') =>
  execFileSync(process.argv[3]!, ['-c', program, argument], { input, encoding: 'utf8' });

// With a page size of one byte, each batch of rows becomes a page.
const WRITE = `
import json, sys, pyarrow, pyarrow.parquet
pyarrow.parquet.write_table(
  pyarrow.Table.from_pylist(json.load(sys.stdin)), sys.argv[1], row_group_size=${GROUP_ROWS},
  data_page_size=1, write_batch_size=${PAGE_ROWS}, use_dictionary=False,
  write_statistics=['user'], write_page_index=True)
`;

const QUERIES = `
import datafusion, json, sys
folder, runs = sys.argv[1], []
for sorted_by in ['time', 'user']:
  for is_late in [True, False]:
    config = datafusion.SessionConfig().with_target_partitions(1)
    options = dict(pushdown_filters=is_late, reorder_filters=False)
    for name, value in options.items():
      config = config.set('datafusion.execution.parquet.' + name, str(value).lower())
    context = datafusion.SessionContext(config)
    columns = ['time', 'user', 'status', 'body']
    for table in ['intact'] + [f'{column}_{page}' for column in columns for page in range(16)]:
      context.register_parquet(table, f'{folder}/{sorted_by}-{table}.parquet')
    for user in range(16):
      def query(table):
        sql = f'SELECT body FROM {table} WHERE "user" = {user} AND status = 500'
        return [row['body'] for row in context.sql(sql).to_pylist()]
      def fails(table):
        try: query(table)
        except Exception: return True
        return False
      decoded = {c: [page for page in range(16) if fails(f'{c}_{page}')] for c in columns}
      settings = dict(sortedBy=sorted_by, isLate=is_late, user=user)
      runs.append(dict(config=settings, bodies=query('intact'), decoded=decoded))
print(json.dumps(dict(version=datafusion.__version__, runs=runs)))
`;

const folder = mkdtempSync(join(tmpdir(), 'parquet-'));
for (const sortedBy of SORT_COLUMNS) {
  const getPath = (name: string) => join(folder, `${sortedBy}-${name}.parquet`);
  python(WRITE, getPath('intact'), JSON.stringify(createRows(sortedBy)));
  const file = new Uint8Array(readFileSync(getPath('intact'))).buffer;
  for (const [column, name] of COLUMNS.entries()) {
    const pages = reader.parquetMetadata(file).row_groups.flatMap(({ columns }) => {
      const offset = Number(columns[column]!.offset_index_offset);
      return reader.readOffsetIndex({ view: new DataView(file), offset }).page_locations;
    });
    for (const [page, { offset, compressed_page_size: size }] of pages.entries()) {
      const start = Number(offset);
      const copy = new Uint8Array(file.slice(0)).fill(0xff, start, start + size);
      writeFileSync(getPath(`${name}_${page}`), copy);
    }
  }
}
const output = python(QUERIES, folder);
rmSync(folder, { recursive: true });
const { version, runs } = JSON.parse(output);
writeRecording(
  new URL('../recordings/datafusion.json', import.meta.url),
  `datafusion ${version}`,
  runs,
);
