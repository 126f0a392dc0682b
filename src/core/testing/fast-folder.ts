import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';

/** Directory for real stores in tests: in memory if possible, since they sync each table. */
export const FAST_FOLDER = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
