import * as comlink from 'comlink';

/** Base of services that run one task at a time: a new task cancels the previous one. */
export class Service {
  #generation = 0;

  /** Handshake by which a page detects that the worker has started. */
  ready(): true {
    return true;
  }

  /** Cancels the running task. */
  cancel(): void {
    this.#generation += 1;
  }

  /** Cancels the running task, and returns the cancellation check for a new one. */
  protected beginTask(): () => boolean {
    this.cancel();
    const generation = this.#generation;
    return () => this.#generation !== generation;
  }
}

/** Handle of a service that runs in a worker, or on the page if workers are unavailable. */
export interface Connection<Api> {
  readonly api: comlink.Remote<Api> | Api;
  readonly thread: 'worker' | 'page';
  close(): void;
}

/**
 * Starts a worker and awaits its handshake. A page opened from disk, a sandboxed frame, or a
 * browser without workers runs the same service on the page, in slices.
 */
export async function connectWorker<Api extends { ready(): true }>(
  startWorker: () => Worker,
  createLocal: () => Promise<Api>,
): Promise<Connection<Api>> {
  try {
    // Firefox logs an error for the mere attempt.
    if (globalThis.origin === 'null') throw new Error('Without an origin there is no worker.');
    const worker = startWorker();
    const api = comlink.wrap<Api>(worker);
    await awaitHandshake(worker, api as unknown as { ready(): Promise<true> });
    return { api, thread: 'worker', close: () => worker.terminate() };
  } catch {
    return { api: await createLocal(), thread: 'page', close: () => {} };
  }
}

async function awaitHandshake(worker: Worker, api: { ready(): Promise<true> }): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    worker.addEventListener('error', () => reject(new Error('The worker did not start.')), {
      once: true,
    });
    api.ready().then(() => resolve(), reject);
  });
}

/** Exposes a service to the page; called inside the worker. */
export function exposeService(api: { ready(): true }): void {
  comlink.expose(api);
}

/** Wraps a callback so that a worker can call it. On the page it is returned unchanged. */
export function proxyCallback<F extends (...args: never[]) => unknown>(
  connection: Connection<unknown>,
  f: F,
): F {
  return connection.thread === 'worker' ? (comlink.proxy(f) as F) : f;
}
