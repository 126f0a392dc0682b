terms:
  "How an LSM tree stores data": memtable, SSTable, flush, WAL
  "Reads: why SSTables must be compacted": levels, read amplification
  "Compaction: merging SSTables": inputs, cursors, output
  "Deletes and tombstones": when space is freed
  "Leveled compaction: one key range at a time": why levels grow tenfold, overlap
  "Write amplification: why six times": the general rule
  "Leveled or tiered compaction?": space amplification
  "In practice: write stalls and disk space": settings, manual compaction
  "Going further": recovery, Bloom filters, snapshots, B-trees

decisions:
  - topic: Which system
    system: LevelDB 1.20, the version that the npm package classic-level carries; RocksDB, Cassandra and others differ.
    ours: The same rules, read from its source. Before each of more than 600 compactions and moves of real stores the simulator chose the same files.
  - topic: Sizes
    system: A memtable of 4 MiB, files of 2 MiB, 10 MiB in level 1, ten times as much in each level below.
    ours: The figures of key ranges and write amplification keep LevelDB’s counts and ratios, divide all sizes by 128, and make the memtable as large as one SSTable.
  - topic: The small stores
    system: L0 is compacted at four SSTables, and a flush that overlaps nothing may skip L0.
    ours: The small stores of the main story and the simulator’s empty store count entries instead of bytes, and always flush to L0. Except in the figure on lookups, they compact L0 at two SSTables. Their level ratio is 2 to 4.
  - topic: The two large stores
    system: LevelDB’s L1 holds five SSTables, and Cassandra puts all SSTables under 50 MB into one bucket.
    ours: Memtables and leveled SSTables hold 32 KiB, and L1 holds four. Every flush goes to L0. The upper levels and the smallest SSTables are drawn higher than their bytes, so that they can be seen.
  - topic: Tiered compaction in the simulator
    system: Cassandra and RocksDB group sorted runs by their size.
    ours: The textbook form, with three levels. A full level is merged into one SSTable of the next. The comparison of strategies uses each system’s own rules.
  - topic: Bytes of an entry
    system: Log records, blocks, restart points, an index, a filter, compression.
    ours: In the small figures, key plus value and nothing else. In long runs, LevelDB’s own layout, byte for byte, without compression.
  - topic: Time
    system: A client and one background thread that share a disk.
    ours: A simulated clock with a fixed cost for each operation and each byte. It decides what happens during a compaction, and how long writes stall.
  - topic: The other strategies
    system: Tables of hundreds of megabytes, several background threads, Cassandra’s grace period of ten days before tombstones are dropped.
    ours: The same operations in LevelDB’s sizes, one background thread; in the older kinds each sorted run is one file. Cassandra’s rule that small tables share a bucket is left out, since all would be small here.
  - topic: Write amplification
    system: Some entries are overwritten at once, and others are rewritten dozens of times.
    ours: The two runs were chosen so that the followed kilobyte is close to the average. Any other key can be followed. The average counts everything since the store was empty.
  - topic: Incremental compaction
    system: ScyllaDB’s fragments hold 1 GB. It also compacts to drop old tombstones or to meet a space_amplification_goal, and protects an unfinished compaction with temporary files of tombstones.
    ours: Its buckets, its choice among them and its release of fragments, from its source. It waits for four runs of similar size, as with compaction_enforce_min_threshold; by default ScyllaDB merges pairs too, which writes more and needs less disk. A fragment is one memtable large. The extra compactions, the temporary files and the bucket for tiny runs are left out. No running ScyllaDB was compared.
  - topic: Unified compaction
    system: Cassandra hashes its keys, merges several shards at once, cuts large flushes into shards, and also merges where many small files do not overlap.
    ours: Its levels by density, its trigger and its number of shards, from its design document and source, with a memtable standing for 100 MiB. Keys are not hashed, so keys in order are cheaper here than in Cassandra. One compaction runs at a time, and the other two rules are left out. No running Cassandra was compared.
  - topic: The memtable
    system: A skip list.
    ours: A sorted array. The order is the same, and the figures do not show the towers.
  - topic: Seek compaction
    system: A file that costs too many unsuccessful lookups is compacted too.
    ours: Left out. Every compaction here starts from a level’s score.
  - topic: Boundary files
    system: LevelDB 1.20 can leave an older version of a key behind in the level above; later versions take that file along.
    ours: The simulator takes it along. The replay of a real store works out which rule that store follows.

sources:
  - title: Reduce write amplification by aligning compaction output file boundaries
    by: RocksDB team
    url: https://rocksdb.org/blog/2022/10/31/align-compaction-output-file.html
    note: Calls a write amplification of 20 to 30 typical for leveled compaction. With a level ratio of ten, one SSTable overlaps about six in the next level.
  - title: Options, source
    by: The RocksDB Authors
    url: https://github.com/facebook/rocksdb/blob/main/include/rocksdb/advanced_options.h
    note: The values of compaction_style and its default; the limits of 20 and 36 files.
  - title: Unified Compaction Strategy
    by: Apache Cassandra
    url: https://cassandra.apache.org/doc/stable/cassandra/managing/operating/compaction/ucs.html
    note: Recommended for most workloads. T4 stands for size-tiered and L10 for leveled compaction; levels, shards and their defaults.
  - title: Size Tiered Compaction Strategy
    by: Apache Cassandra
    url: https://cassandra.apache.org/doc/stable/cassandra/managing/operating/compaction/stcs.html
    note: Still what a table gets if it names no strategy, though new tables should use Unified since 5.0.
  - title: Choose a Compaction Strategy
    by: ScyllaDB
    url: https://docs.scylladb.com/manual/branch-2026.4/architecture/compaction/compaction-strategies.html
    note: Incremental is the default. In this manual, for 2026.4, size-tiered is deprecated and has become another name for it.
  - title: Incremental compaction, source
    by: ScyllaDB
    url: https://github.com/scylladb/scylladb/blob/master/compaction/incremental_compaction_strategy.cc
    note: Which runs are merged. compaction.cc beside it deletes the fragments that a compaction has finished reading.
  - title: Universal compaction, source
    by: The RocksDB Authors
    url: https://github.com/facebook/rocksdb/blob/main/db/compaction/compaction_picker_universal.cc
    note: The three rules of universal compaction, in their order.
  - title: SizeTieredCompactionStrategy, source
    by: Apache Cassandra
    url: https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/db/compaction/SizeTieredCompactionStrategy.java
    note: Buckets of tables of similar size, and which of them is merged.
  - title: LMDB, source
    by: Howard Chu and others
    url: https://github.com/LMDB/lmdb/blob/mdb.master/libraries/liblmdb/mdb.c
    note: How the B-tree splits its pages, and which of them a transaction writes.
  - title: "Jungle: towards dynamically adjustable key-value store by combining LSM-tree and copy-on-write B+-tree"
    by: Jung-Sang Ahn and others, eBay
    url: https://www.usenix.org/conference/hotstorage19/presentation/ahn
    note: B-trees as the tables of an LSM tree.
  - title: "Dostoevsky: better space-time trade-offs for LSM-tree based key-value stores"
    by: Niv Dayan and Stratos Idreos
    url: https://stratos.seas.harvard.edu/publications/dostoevsky-better-space-time-trade-offs-lsm-tree-based-key-value-stores
    note: Lazy leveling. Our simulation follows the prototype of IntersectMBO/lsm-tree, with four files to a level.
  - title: LevelDB, implementation notes
    by: Sanjay Ghemawat, Jeff Dean and others
    url: https://github.com/google/leveldb/blob/main/doc/impl.md
    note: Files, levels, compaction and recovery in two pages; the bound of 26 MB for one compaction.
  - title: LevelDB 1.20, source
    by: The LevelDB Authors
    url: https://github.com/google/leveldb/tree/v1.20/db
    note: version_set.cc for scores and picks, db_impl.cc for the write path, compaction and its two drop rules, dbformat.h for the constants.
  - title: "Bitcask: a log-structured hash table for fast key/value data"
    by: Justin Sheehy and David Smith, Basho
    url: https://riak.com/assets/bitcask-intro.pdf
    note: An append-only log with a hash table of every key in memory.
  - title: Choosing a backend
    by: Riak KV documentation
    url: https://docs.riak.com/riak/kv/latest/setup/planning/backend/index.html
    note: Bitcask needs its whole key space in memory; LevelDB does not.
  - title: Combining LSM-tree and append-only B+tree
    by: Jungle, eBay
    url: https://github.com/eBay/Jungle/blob/master/docs/overview.md
    note: Why appending to a table below writes less than merging with it.
  - title: "lsm: fix issue with level0 compactions and overlapping files"
    by: Redpanda, pull request 29024
    url: https://github.com/redpanda-data/redpanda/pull/29024
    note: What happens when the search for overlapping files restarts one place too late, and when a tombstone goes too early.
  - title: Disk space used by the DB grows without bounds
    by: google/leveldb, issue 603
    url: https://github.com/google/leveldb/issues/603
    note: The truncated log that keeps growing, as it occurred in Apache Mesos.
  - title: YCSB, core workloads
    by: Brian Cooper and others
    url: https://github.com/brianfrankcooper/YCSB/tree/master/workloads
    note: The mixes and distributions of workloads A to F.

further:
  - title: The log-structured merge-tree
    by: Patrick O’Neil and others, 1996
    url: https://doi.org/10.1007/s002360050048
    note: Where the name comes from. Each of its levels was one B-tree, and they were merged continuously.
  - title: The design and implementation of a log-structured file system
    by: Mendel Rosenblum and John Ousterhout, 1992
    url: https://doi.org/10.1145/146941.146943
    note: A whole file system that is one log. Its cleaner does what compaction does here.
  - title: What does a database for SSDs look like?
    by: Marc Brooker
    url: https://brooker.co.za/blog/2025/12/15/database-for-ssd.html
    note: How fast random reads change storage design. It suggests 32 KB transfers, caching what is read again within 30 seconds, and replication in place of a local WAL.
  - title: Binary fuse filters for Pebble
    by: CockroachDB, pull request 5700
    url: https://github.com/cockroachdb/pebble/pull/5700
    note: What may follow Bloom filters in an LSM tree written in Go, whose last level has tables of 500,000 to a million keys. Such a filter is probed at three positions and, for short keys, takes two to three times as long to build. Filter queries took 0.2% of CPU time in a TPC-C test, so little changed there. Cuckoo and quotient filters are other relatives.
  - title: Copy-on-write and merge-on-read
    by: Apache Iceberg
    url: https://iceberg.apache.org/javadoc/1.2.0/org/apache/iceberg/RowLevelOperationMode.html
    note: The same choice in a table format. To delete a row, Iceberg either rewrites its data file, or notes the delete in a small file that every read has to apply until a compaction.
  - title: Bf-Tree
    by: Microsoft Research
    url: https://github.com/microsoft/bf-tree
    note: A B-tree for more data than memory holds, made for many small writes.
  - title: TidesDB
    by: its authors
    url: https://github.com/tidesdb/tidesdb
    note: An LSM tree in C that adapts its compaction strategy while it runs.

formerIds:
  writes-the-write-ahead-log: crash-recovery-the-write-ahead-log
  compaction-and-tombstones: compaction-merging-sstables
  a-log-and-an-index: how-an-lsm-tree-stores-data
  the-memtable-and-the-moment-of-the-answer: crash-recovery-the-write-ahead-log
  why-level-0-is-not-just-a-small-level: reads-why-sstables-must-be-compacted
  bloom-filters-files-that-stay-shut: bloom-filters-skipping-sstables
  merging-entry-by-entry: compaction-merging-sstables
  entry-by-entry: compaction-merging-sstables
  snapshots-deletes-under-a-reader: term-snapshot
  deletes-under-a-snapshot: term-snapshot
  snapshot: merge
  breaker: term-snapshot
  one-compaction: leveled-compaction-one-key-range-at-a-time
  picking-a-compaction-which-file-next: term-score
  which-file-next: term-score
  decision: term-score
  a-real-store: term-manifest
  replay: term-manifest
  the-bill-write-amplification: write-amplification-why-six-times
  leveled-or-tiered-which-compaction-strategy: leveled-or-tiered-compaction
  lsm-tree-or-b-tree: term-b-tree
  others: race
  why-do-writes-stall: in-practice-write-stalls-and-disk-space
  why-does-a-store-grow-while-it-is-empty: term-manual-compaction
  growth: term-manual-compaction
  term-sorted-table: term-sstable
  term-flushed: term-flush
lecture:
  sections:
    Introduction:
      opening:
        - A service writes 10 MB per second to LevelDB or RocksDB, but the disk reports 60 MB per second.
        - Now and then, writes stall.
        - After half of the data is deleted, disk usage goes up.
        - All three effects come from the way these stores organize their files.
    How an LSM tree stores data:
      opening:
        - An append-only file is slow to search, and a sorted file is slow to update.
        - A B-tree updates sorted pages in place, so a 100-byte record can cost a random 4 KB write.
        - A log-structured merge (LSM) tree sorts in batches, and needs only sequential writes.
        - In the figures, each column is a key, and each number a value.
      slides:
        first-writes/put: A put goes to the write-ahead log (WAL) on disk, and to the memtable in memory. A dot counts each disk write.
        first-writes/full: The WAL keeps writes in order of arrival, to survive a crash. The memtable sorts them by key.
        first-writes/flushed: A flush saves the full memtable as an SSTable, a sorted file that is never modified.
        first-writes/second-flush: SSTables pile up, old values stay in them, and a read may have to try them all.
        first-writes/end: Compaction merges SSTables and drops old values. The disk has now written each remaining entry three times.
        store/start: In a whole tree, SSTables lie in levels, from the newest data in L0 to the oldest.
        store/deleted: An SSTable cannot be modified, so deleting key d writes a tombstone, an entry that marks the key as deleted.
        store/flushed: A flush writes the full memtable to L0 as a new SSTable. Key d now has entries in four SSTables.
    "Reads: why SSTables must be compacted":
      opening:
        - A lookup searches from the newest data to the oldest, and stops at the first entry for its key.
        - It checks each SSTable whose key range includes that key, and each check can cost a disk read.
        - The number of these checks is the read amplification.
      slides:
        reads/in-level-0: The key ranges of the SSTables in L0 overlap, so the lookup of key p checks all three.
        reads/in-level-2: An old key costs five checks. Every flush adds another SSTable to L0, so reads keep getting slower.
        reads/end: A few writes later, compaction has merged L0 into levels whose SSTables do not overlap. Key k now costs two checks.
    "Compaction: merging SSTables":
      opening:
        - Compaction turns overlapping SSTables into new ones that do not overlap.
        - Its inputs are sorted, so it can merge them in one pass, even if they are larger than memory.
      slides:
        store/picked: The inputs of this compaction are both SSTables of L0, and the SSTables of L1 that they overlap.
        store/first-copy: Compaction copies the smallest key first. Key a is written to disk again, although no client has touched it.
        store/first-dropped: Only the newest version of a key is copied. This is how overwritten values leave the disk.
        store/mid-merge: Reads use the inputs until the merge ends, so a compaction needs free space for its whole output.
        store/installed: The output replaces all inputs at once. Fifteen entries have become ten, and those ten were written once more.
    Deletes and tombstones:
      opening:
        - Why does a deleted key still take up space?
        - Three SSTables hold a value of key d. The next slides show only that key’s column, once after each change.
      slides:
        one-key/deleted: A delete adds a tombstone and removes nothing, which is why disk usage can rise.
        one-key/flushed: The flush writes the tombstone to L0 without reading other SSTables, so all four entries remain.
        one-key/in-level-1: The compaction into L1 drops two values. It must keep the tombstone, or the value in L2 would come back.
        one-key/end: Only the compaction into L2 meets the last value, and can drop it together with the tombstone.
    "Leveled compaction: one key range at a time":
      opening:
        - Why several levels? With random keys, compacting L0 rewrites the whole level below it.
        - If that level held 100 GB, adding 16 MB would rewrite 6,000 bytes for each new byte.
        - So L1 stays small, and moves its excess into a level that is only ten times as large.
      slides:
        store/second-pick: In our small store, the levels only double. When L1 is full, one SSTable is merged with the part of L2 that it overlaps.
        uniform/fourth-file: A larger store has 800 random keys and a ratio of ten. Each box is an SSTable, and the four in L0 overlap all of L1.
        uniform/first-pick: Compacting L0 rewrites all of L1. That is affordable, because L1 is hardly larger than L0.
        uniform/level-0-installed: The output pushes L1 over its size limit, so some of its SSTables must move on.
        uniform/level-1-pick: L2 is up to ten times as large as L1, so moving one SSTable rewrites up to about ten. This one rewrites eight.
        uniform/level-1-turn: Compactions move through the keys from left to right.
      conclusion:
        title: Why the levels grow tenfold
        points:
          - From 10 MB in L1, five levels reach 100 GB.
          - They replace one merge at a size ratio of 6,000 with five merges at a ratio of ten or less.
          - "Sizes multiply, but costs only add up: about 5 × 10 bytes for each new byte."
          - A larger ratio makes each merge more expensive. A smaller one adds levels for reads to check.
    "Write amplification: why six times":
      opening:
        - Write amplification is the number of bytes written to disk for each byte that the client writes.
        - We follow one entry, drawn as a diamond, through a smaller store of 500 keys.
        - Bars count the average entry’s writes. Fewer than 1.0 move into a level, because some entries are overwritten first.
      slides:
        kilobyte/flushed: An entry is first written to the write-ahead log, and a second time by the flush.
        kilobyte/in-level-2: An entry moves down by being copied, so it has been written four times when it reaches L2.
        kilobyte/rewritten: Even in the last level, the entry is rewritten whenever other keys move down into its key range.
        kilobyte/dropped: When its key is overwritten, compaction finally drops the entry. It has been written six times.
        kilobyte/end: The average entry of this store is written six times too, which turns 10 MB per second into 60.
        kilobyte-deeper/end: With ten times as many keys, the store needs another level, and write amplification rises to 11.7.
    Leveled or tiered compaction?:
      opening:
        - In a large store, most disk writes are rewrites of overlapping data.
        - "Tiered compaction avoids them: it merges only SSTables of similar size, and leaves the larger ones alone."
        - We send the same 32,000 writes to a leveled and a tiered store.
      slides:
        large-store/wave: The leveled store keeps rewriting its last level, but a lookup checks only one SSTable there.
        large-store/major-compaction: The tiered store writes about half as much, but on average its lookups check twice as many SSTables.
        large-store/end: "Tiered compaction also pays with space: it peaks at 24 MB for 8 MB of live data, and leveled at 10 MB."
        large-store-in-order/end: If keys are written in increasing order, SSTables never overlap, and leveled compaction rewrites nothing.
    "In practice: write stalls and disk space":
      opening:
        - Compaction runs in the background, so a client can outrun it.
        - L0 would then grow without limit, and reads would get ever slower.
        - LevelDB therefore stops writes at 12 SSTables in L0. Our small store stops them at three.
      slides:
        write-stall/stop-limit: Compaction started at two SSTables in L0. Flushes continue while it runs, so L0 grows to its stop limit of three.
        write-stall/stalled: The memtable is full and may not be flushed, so the next put has to wait. This is a write stall.
        write-stall/end: Compaction has made room in L0. The full memtable becomes immutable until its flush, and the put enters a new one.
      conclusion:
        title: What to do about each effect
        points:
          - If the disk cannot sustain the writes, write keys in increasing order, or use tiered compaction.
          - If writes stall, read the cause in the store’s diagnostic log, and give compaction more threads if the disk has capacity.
          - If deletes free no space, compact that key range manually, before the disk is full.
  summary:
    - An LSM tree makes writes cheap by saving them in sorted files that it never modifies.
    - Compaction merges those files to keep reads fast and to free space.
    - That rewriting multiplies disk traffic, and stalls writes when it falls behind.
    - Leveled compaction pays with writes, and tiered compaction with reads and space.
