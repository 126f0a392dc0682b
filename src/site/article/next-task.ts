/** Waits for a later task. `yieldToEventLoop` would load the figures' script before a figure starts. */
export const nextTask = (): Promise<void> => new Promise((resume) => setTimeout(resume));
