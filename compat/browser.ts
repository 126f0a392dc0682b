/** Content of a browser's storages by key, and the address of its page. */
export interface BrowserState {
  readonly localStorage?: Readonly<Record<string, string>>;
  readonly sessionStorage?: Readonly<Record<string, string>>;
  /** Path and fragment. Default: `/`. */
  readonly address?: string;
}

/** Calls a synchronous function with these globals, and then restores the previous ones. */
export function withGlobals<Result>(globals: object, run: () => Result): Result {
  const previous = Object.getOwnPropertyDescriptors(globalThis);
  for (const [name, value] of Object.entries(globals)) {
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  }
  try {
    return run();
  } finally {
    for (const name of Object.keys(globals)) {
      const descriptor = previous[name];
      if (descriptor) Object.defineProperty(globalThis, name, descriptor);
      else Reflect.deleteProperty(globalThis, name);
    }
  }
}

const createStorage = (items: Record<string, string>) => ({
  getItem: (key: string) => items[key] ?? null,
  setItem: (key: string, value: string) => Reflect.set(items, key, value),
  removeItem: (key: string) => Reflect.deleteProperty(items, key),
});

/** Calls a synchronous function as on a reloaded page. `browser` is the state afterwards. */
export function runInBrowser<Result>(
  before: BrowserState,
  run: () => Result,
): { readonly result: Result; readonly browser: BrowserState } {
  const [local, session] = [{ ...before.localStorage }, { ...before.sessionStorage }];
  const globals = {
    localStorage: createStorage(local),
    sessionStorage: createStorage(session),
    location: new URL(before.address ?? '/', 'https://lockstep.example'),
    document: { documentElement: { dataset: {} } },
    performance: { getEntriesByType: () => [{ type: 'reload' }] },
  };
  const result = withGlobals(globals, run);
  return { result, browser: { ...before, localStorage: local, sessionStorage: session } };
}
