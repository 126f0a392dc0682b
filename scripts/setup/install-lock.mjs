import fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const RETRY_MS = 500;
const RENEWAL_MS = 5000;
/** A claim expires, because another program can get the ID of a killed process. */
const EXPIRY_MS = 120_000;

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/** Returns the ID of another process with a valid claim, which is a file named after that ID. */
function findOtherClaim(claims) {
  return fs
    .readdirSync(claims)
    .map(Number)
    .find((pid) => {
      const renewedAt =
        fs.statSync(join(claims, String(pid)), { throwIfNoEntry: false })?.mtimeMs ?? 0;
      return pid !== process.pid && Date.now() - renewedAt < EXPIRY_MS && isRunning(pid);
    });
}

/**
 * Runs `install` once no other process installs in the folder. Each process writes its claim before
 * it looks for others, so two cannot both proceed, and none has to remove a killed one's claim.
 */
export async function withInstallLock(folder, log, install) {
  const claims = join(folder, '.cache', 'install-lock');
  const claim = join(claims, String(process.pid));
  const writeClaim = () => fs.writeFileSync(claim, new Date().toISOString());
  fs.mkdirSync(claims, { recursive: true });
  for (let attempt = 0; ; attempt++) {
    writeClaim();
    const other = findOtherClaim(claims);
    if (!other) break;
    fs.rmSync(claim);
    if (attempt === 0) log(`Waiting for another command (process ${other}) to finish installing …`);
    await sleep(Math.random() * RETRY_MS);
  }
  const renewal = setInterval(writeClaim, RENEWAL_MS);
  try {
    await install();
  } finally {
    clearInterval(renewal);
    fs.rmSync(claim, { force: true });
  }
}

/** Returns whether a development server runs in the folder, according to Astro's lock file. */
export function isDevServerRunning(folder) {
  try {
    return isRunning(JSON.parse(fs.readFileSync(join(folder, '.astro', 'dev.json'), 'utf8')).pid);
  } catch {
    return false;
  }
}
