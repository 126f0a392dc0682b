/** Records HyperLogLogs of Redis on loopback, and writes the figure's crowds. Needs `redis-server`. */
import { writeFileSync } from 'node:fs';
import { readRecording } from '#core/testing/recorded.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { startRedis } from '#core/testing/servers/redis.ts';
import { fromLetters, ZERO } from '../../letters.ts';
import { shrink } from '../../sketch.ts';
import { MIXED_NAMES } from '../names.ts';

const ADD_CROWD = `for i = 0, ARGV[1] - 1 do redis.call('PFADD', KEYS[1], 'v' .. i) end return 1`;
const READ_LETTERS = `local letters = {}
for i, value in ipairs(redis.call('PFDEBUG', 'GETREG', KEYS[1])) do
  letters[i] = string.char(${ZERO} + value)
end
return table.concat(letters)`;
/** Writes Redis's dense format: a header without a cached count, then four registers in three bytes. */
const WRITE_LETTERS = `local body = ARGV[1]:gsub('....', function(four)
  local word = 0
  for i = 4, 1, -1 do word = word * 64 + four:byte(i) - ${ZERO} end
  return struct.pack('<I3', word)
end)
return redis.call('SET', KEYS[1], 'HYLL' .. string.rep(string.char(0), 11) .. string.char(128) .. body)`;

const redis = await startRedis();
const read = async (key: string, count: number) => ({
  count,
  estimate: Number(await redis.call('PFCOUNT', key)),
  registers: (await redis.call('EVAL', READ_LETTERS, 1, key))!,
});
try {
  await redis.call('PFADD', 'mixed', ...MIXED_NAMES);
  const runs = [await read('mixed', MIXED_NAMES.length)];
  for (const count of [100, 10_000, 1_000_000]) {
    await redis.call('EVAL', ADD_CROWD, 1, 'crowd', count);
    runs.push(await read('crowd', count));
  }
  const billion = readRecording(new URL('../recordings/billion.txt', import.meta.url));
  await redis.call('EVAL', WRITE_LETTERS, 1, 'billion', billion);
  runs.push(await read('billion', 1e9));
  writeRecording(new URL('../recordings/redis.json', import.meta.url), redis.version, runs);

  const crowds = runs.slice(1).map(({ count, registers }) => ({
    count,
    registers: String.fromCharCode(
      ...shrink(fromLetters(registers), 64).map((value) => ZERO + value),
    ),
  }));
  writeFileSync(
    new URL('../../crowds.json', import.meta.url),
    `${JSON.stringify(crowds, null, 2)}\n`,
  );
} finally {
  await redis.stop();
}
