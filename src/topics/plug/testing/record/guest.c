/*
 * Runs in the virtual machine, on the current directory.
 *   guest run CALLS [DEVICE]  executes calls such as "open 1 f t;write 1 10000 n;fsync 1". With a
 *                             device, each returned call is marked in the device's last block.
 *   guest list                prints each file as runs of equal bytes: "f=o:4096 0:100; g=empty".
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <err.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { BLOCK_BYTES = 4096 };

/* Bypasses the page cache and sends no flush, so that a mark makes nothing else durable. */
static void mark(int device, int count, const char *call) {
  static char block[BLOCK_BYTES] __attribute__((aligned(BLOCK_BYTES)));
  if (device < 0) return;
  memset(block, 0, BLOCK_BYTES);
  if (count == 0) strcpy(block, "begin");
  else snprintf(block, BLOCK_BYTES, "%d %s", count, call);
  if (pwrite(device, block, BLOCK_BYTES, lseek(device, -BLOCK_BYTES, SEEK_END)) < 0) err(1, "mark");
}

/* Returns a negative number if the call fails. */
static long execute(const char *call) {
  static int descriptors[10];
  char kind[16] = "", a[64] = "", b[64] = "", c[64] = "";
  sscanf(call, "%15s %63s %63s %63s", kind, a, b, c);
  int *file = &descriptors[(unsigned)atoi(a) % 10];
  int flags = *c == 't' ? O_TRUNC : *c == 'a' ? O_APPEND : 0;
  if (!strcmp(kind, "open")) return *file = open(b, O_WRONLY | O_CREAT | flags, 0644);
  if (!strcmp(kind, "write")) return write(*file, memset(malloc(atol(b)), *c, atol(b)), atol(b));
  if (!strcmp(kind, "pwrite"))
    return pwrite(*file, memset(malloc(BLOCK_BYTES), *c, BLOCK_BYTES), BLOCK_BYTES, atol(b));
  if (!strcmp(kind, "fsync")) return fsync(*file);
  if (!strcmp(kind, "fdatasync")) return fdatasync(*file);
  if (!strcmp(kind, "close")) return close(*file);
  if (!strcmp(kind, "rename")) return rename(a, b);
  if (!strcmp(kind, "unlink")) return unlink(a);
  if (!strcmp(kind, "syncdir")) return fsync(open(".", O_RDONLY));
  if (!strcmp(kind, "sleep")) return usleep(atol(a) * 1000);
  errx(1, "unknown call: %s", call);
}

static void printContent(const char *name) {
  FILE *file = fopen(name, "r");
  if (!file) err(1, "%s", name);
  int byte = getc(file);
  if (byte == EOF) printf("empty");
  while (byte != EOF) {
    int first = byte;
    long length = 0;
    for (; byte == first; byte = getc(file)) length++;
    printf("%c:%ld%s", first ? first : '0', length, byte == EOF ? "" : " ");
  }
  if (ferror(file)) err(1, "%s", name);
}

static int isFile(const struct dirent *entry) { return entry->d_type == DT_REG; }

int main(int argc, char **argv) {
  if (!strcmp(argv[1], "list")) {
    struct dirent **entries;
    int count = scandir(".", &entries, isFile, alphasort);
    if (count < 0) err(1, "list");
    for (int i = 0; i < count; i++) {
      printf("%s%s=", i ? "; " : "", entries[i]->d_name);
      printContent(entries[i]->d_name);
    }
    puts(count ? "" : "nothing");
    return 0;
  }
  int device = argc > 3 ? open(argv[3], O_WRONLY | O_DIRECT) : -1, count = 0;
  if (argc > 3 && device < 0) err(1, "%s", argv[3]);
  mark(device, count, "");
  for (char *call = strtok(argv[2], ";"); call; call = strtok(NULL, ";")) {
    if (execute(call) < 0) err(1, "%s", call);
    mark(device, ++count, call);
  }
}
