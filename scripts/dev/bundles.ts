import { fork } from 'node:child_process';
import { join } from 'node:path';
import type { BundledScript, BundleRequest } from './bundler.ts';

export type Bundle = readonly BundledScript[];

function runBundler(request: BundleRequest): Promise<Bundle> {
  return new Promise((resolve, reject) => {
    fork(join(import.meta.dirname, 'bundler.ts'), [JSON.stringify(request)], {
      env: { ...process.env, NODE_ENV: 'production' },
      execArgv: [],
    })
      .on('message', (bundle) => resolve(bundle as Bundle))
      .on('error', reject)
      .on('close', () => reject(new Error('The scripts could not be bundled.')));
  });
}

/** Bundles of the present source files. Each is made on first use, one at a time. */
export class Bundles {
  readonly #bundles = new Map<string, Promise<Bundle>>();
  readonly #scripts = new Map<string, string>();
  #queue: Promise<unknown> = Promise.resolve();

  /** With `isInAdvance`, nobody waits for the bundle yet, so it does not hold up later ones. */
  async get(request: BundleRequest, isInAdvance = false): Promise<Bundle> {
    const key = JSON.stringify(request);
    if (!this.#bundles.has(key)) {
      const pending = this.#queue.then(() => runBundler(request));
      this.#bundles.set(key, pending);
      const settled = pending.catch(() => this.#bundles.delete(key));
      if (!isInAdvance) this.#queue = settled;
    }
    const bundle = await this.#bundles.get(key)!;
    for (const { fileName, code } of bundle) this.#scripts.set(`/${fileName}`, code);
    return bundle;
  }

  /** Returns a script of any bundle by its path on the host. */
  findScript(pathname: string): string | undefined {
    return this.#scripts.get(pathname);
  }

  clear(): void {
    this.#bundles.clear();
    this.#scripts.clear();
  }
}
