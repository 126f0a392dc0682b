// Applies the operations on standard input to a new RocksDB, and prints its version and its write
// amplification without the WAL. Each line is "put KEY BYTES" or "delete KEY 0".
// Arguments: a folder, "leveled" or "universal", the trigger, and the memtable's bytes.
#include <rocksdb/db.h>
#include <rocksdb/statistics.h>
#include <rocksdb/version.h>

#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <string>

void check(const rocksdb::Status& status) {
  if (status.ok()) return;
  std::cerr << status.ToString() << "\n";
  std::exit(1);
}

int main(int, char** arguments) {
  std::ios::sync_with_stdio(false);
  const size_t memtable = std::stoul(arguments[4]);
  rocksdb::Options options;
  options.create_if_missing = true;
  options.compression = rocksdb::kNoCompression;
  options.statistics = rocksdb::CreateDBStatistics();
  if (std::string(arguments[2]) == "universal")
    options.compaction_style = rocksdb::kCompactionStyleUniversal;
  options.level0_file_num_compaction_trigger = std::stoi(arguments[3]);
  // The proportions of RocksDB's defaults, which are 64, 64 and 256 MB.
  options.write_buffer_size = memtable;
  options.target_file_size_base = memtable;
  options.max_bytes_for_level_base = 4 * memtable;

  std::unique_ptr<rocksdb::DB> db;
  check(rocksdb::DB::Open(options, arguments[1], &db));
  rocksdb::WriteOptions write;
  write.disableWAL = true;
  double client_bytes = 0;
  std::string operation;
  for (size_t count = 0, number, bytes; std::cin >> operation >> number >> bytes; count++) {
    char key[17];
    std::snprintf(key, sizeof key, "%016zu", number);
    check(operation == "put" ? db->Put(write, key, std::string(bytes, 'x'))
                             : db->Delete(write, key));
    client_bytes += 16 + bytes;
    // Lets compaction keep up, so that the result does not depend on the speed of the machine.
    if (count % 100 == 0) check(db->WaitForCompact({}));
  }
  check(db->Flush({}));
  check(db->WaitForCompact({}));
  const auto table_bytes = options.statistics->getTickerCount(rocksdb::FLUSH_WRITE_BYTES) +
                           options.statistics->getTickerCount(rocksdb::COMPACT_WRITE_BYTES);
  std::printf("%s %.2f\n", rocksdb::GetRocksVersionAsString().c_str(), table_bytes / client_bytes);
}
