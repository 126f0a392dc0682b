import type { bm25Engine } from '#pieces/queries/bm25/engine.ts';
import type { TransferState } from '#pieces/queries/compression/engine.ts';
import type { KeysState } from '#pieces/queries/crypto-shredding/engine.ts';
import type { groupByEngine } from '#pieces/queries/distributed-group-by/engine.ts';
import type { ColumnState } from '#pieces/queries/dremel/engine.ts';
import type { trainingEngine } from '#pieces/queries/fsst/engine.ts';
import type { hnswEngine } from '#pieces/queries/hnsw/engine.ts';
import type { ScanState } from '#pieces/queries/index-scan/engine.ts';
import { choosePlan, estimateRows, type PlansState } from '#pieces/queries/join-order/engine.ts';
import type { JoinState } from '#pieces/queries/join-order/second/engine.ts';
import type { mapReduceEngine } from '#pieces/queries/mapreduce/engine.ts';
import type { ViewState } from '#pieces/queries/materialized-view/engine.ts';
import type { viewEngine } from '#pieces/queries/materialized-view/second/engine.ts';
import type { LakeState } from '#pieces/queries/merge-on-read/engine.ts';
import type { scanEngine } from '#pieces/queries/parquet/engine.ts';
import type { lineageEngine } from '#pieces/queries/ray-lineage/engine.ts';
import type { topEngine } from '#pieces/queries/top-n/engine.ts';
import type { SortState } from '#pieces/queries/work-mem/engine.ts';
import { type Projections, round, type StateOf } from '../projection.ts';

export const QUERIES_FACTS: Projections = {
  bm25: ({ config, opened, scored, isRanked }: StateOf<typeof bm25Engine>) => ({
    parameters: [config.k1, config.b],
    opened,
    scored: scored.map(({ word, id, frequency }) => `${word} ${id} ${frequency}`).join(),
    ranked: isRanked,
  }),
  compression: ({ now, run }: TransferState) => ({
    now: round(now),
    seconds: [run.total, run.plainTotal].map(round),
  }),
  'crypto-shredding': ({ masterKeys, destroyed, cache, live, backup, lastSource }: KeysState) => ({
    masterKeys,
    destroyed,
    cache,
    emailKeys: [live.email, backup?.email],
    lastSource,
  }),
  'distributed-group-by': ({ workers, moved, answer }: StateOf<typeof groupByEngine>) => ({
    workers: workers.map(({ stage, counts, sent }) => `${stage} ${counts.length} ${sent.length}`),
    moved,
    answer: answer && [answer.key, answer.count],
  }),
  dremel: ({ config, entries, writtenCount, readCount }: ColumnState) => ({
    omitted: config.omitted,
    written: entries
      .slice(0, writtenCount)
      .map(({ repetition, definition, value }) => `${repetition} ${definition} ${value}`),
    read: readCount,
  }),
  fsst: ({ symbols, sizes, decoded }: StateOf<typeof trainingEngine>) => ({
    symbols: symbols.join('¦'),
    sizes,
    decoded,
  }),
  hnsw: ({ config, layer, current, measured, result }: StateOf<typeof hnswEngine>) => ({
    query: [config.x, config.y],
    layer,
    current,
    measured: measured.length,
    result,
  }),
  'index-scan': ({ config, followed, pages, costed, chosen, shown }: ScanState) => ({
    matches: config.matches,
    followed,
    pages: pages.length,
    costed,
    chosen,
    shown,
  }),
  'join-order': ({ config, steps, estimated, hasChosen }: PlansState) => ({
    steps,
    estimated,
    statistics: config.hasStatistics,
    estimates: steps.map((_, plan) => round(estimateRows(config, plan))),
    chosen: hasChosen ? choosePlan(config) : null,
  }),
  'join-order-second': ({ config, estimates, chosen, isFiltered, joins }: JoinState) => ({
    statistics: config.hasStatistics,
    estimates: estimates.map(round),
    chosen,
    filtered: isFiltered,
    joins,
  }),
  mapreduce: ({ now, attempts, crashes }: StateOf<typeof mapReduceEngine>) => ({
    now,
    attempts: attempts.map(({ task, worker, status }) => `${task}@${worker} ${status}`).join(),
    crashes: crashes.map(({ worker, at }) => [worker, at]),
  }),
  'materialized-view': ({ sent, source, totals, dashboard, change }: ViewState) => ({
    sent,
    source,
    totals: totals?.map(({ counts }) => counts),
    dashboard,
    change,
  }),
  'materialized-view-second': ({
    config,
    hasView,
    inserted,
    totals,
  }: StateOf<typeof viewEngine>) => ({
    engine: config.engine,
    view: hasView,
    inserted,
    totals,
  }),
  'merge-on-read': ({ copied, merged }: LakeState) => ({
    tables: [copied, merged].map(({ dataFiles, deleteFiles, commits, rowsWritten }) => ({
      files: [dataFiles.length, deleteFiles.length],
      commits,
      rowsWritten,
    })),
  }),
  parquet: ({ done, selected, decoded }: StateOf<typeof scanEngine>) => ({
    done: done.join(' '),
    selected: selected.length,
    decodedPages: [decoded.time, decoded.user, decoded.status, decoded.body].map(
      ({ length }) => length,
    ),
  }),
  'ray-lineage': ({ objects, crashes, hasFailed }: StateOf<typeof lineageEngine>) => ({
    objects: objects.map(({ copies, runs }) => `${runs}: ${copies.join(' ')}`),
    crashes,
    failed: hasFailed,
  }),
  'top-n': ({ read, best, isFinished }: StateOf<typeof topEngine>) => ({
    read: read.join(' '),
    best,
    finished: isFinished,
  }),
  'work-mem': ({ read, memory, passes, output }: SortState) => ({
    read,
    memory: memory.length,
    runs: passes.map((runs) => runs.map(({ length }) => length).join(' ')),
    output: output.length,
  }),
};
