import { spawn, spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { npmCommand } from './programs.mjs';

const MAX_SECONDS = 900;
const IS_WINDOWS = process.platform === 'win32';

/**
 * Runs `npm start` in a checkout until this process exits. `fetchWhenReady` fetches a page as an
 * iframe would, and waits while the server starts or prepares the page.
 * @type {(port: string, checkout?: string) => {
 *   origin: string, fetchWhenReady(path: string): Promise<string> }}
 */
export function startSite(port, checkout) {
  const origin = `http://localhost:${port}`;
  const server = spawn(...npmCommand('start', '--', '--ignore-lock', '--port', port), {
    cwd: checkout,
    stdio: ['ignore', 'inherit', 'inherit'],
    detached: !IS_WINDOWS,
  });

  /** Stops npm and the processes below it. */
  function stop() {
    if (server.exitCode !== null) return;
    if (IS_WINDOWS) spawnSync('taskkill', ['/pid', String(server.pid), '/t', '/f']);
    else process.kill(-server.pid);
  }
  process.on('exit', stop);
  process.on('SIGINT', () => process.exit(130));

  async function fetchWhenReady(path) {
    const options = { headers: { 'Sec-Fetch-Dest': 'iframe' } };
    while (server.exitCode === null && process.uptime() < MAX_SECONDS) {
      const response = await fetch(origin + path, options).catch(() => null);
      if (response && response.status !== 202) return response.text();
      await sleep(100);
    }
    throw new Error(`npm start did not serve ${path}.`);
  }
  return { origin, fetchWhenReady };
}
