const probe = document.body.appendChild(document.createElement('div'));
probe.style.cssText = 'position: fixed; top: 0; height: 100svh';

/** Returns the window's height with the browser's bars shown, also while they are retracted. */
export const getWindowHeight = (): number => probe.offsetHeight;
