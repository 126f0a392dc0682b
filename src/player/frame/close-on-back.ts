/** Resolves once the entry of a figure that has been closed is left. */
let left: Promise<unknown> = Promise.resolve();

/** The page restores its own scroll position, which the browser would do again, and later. */
function pushEntry(): void {
  history.scrollRestoration = 'manual';
  history.pushState(history.state, '');
  history.scrollRestoration = 'auto';
  const restore = (): void => {
    history.scrollRestoration = 'auto';
  };
  addEventListener('popstate', () => setTimeout(restore), { once: true });
}

/** Goes back to the page's own entry, with the runs that were saved in the meantime. */
async function leaveEntry(): Promise<void> {
  const { state } = history;
  history.back();
  await new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
  history.replaceState(state, '');
}

/**
 * Gives a figure that covers its article an entry in the browser's history, so that Back calls
 * `close` and stays on the page. `signal` aborts when the figure is closed.
 */
export async function closeOnBack(close: () => void, signal: AbortSignal): Promise<void> {
  await left;
  if (signal.aborted) return;
  pushEntry();
  const leave = (): void => {
    left = leaveEntry();
  };
  const onBack = (): void => {
    signal.removeEventListener('abort', leave);
    close();
  };
  signal.addEventListener('abort', leave);
  addEventListener('popstate', onBack, { signal });
}
