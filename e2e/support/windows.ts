/** Sizes of browser windows. The browser's own bars take 100 to 180 px of a screen's height. */

/** A screen of 1920 × 1080 at a scale of 150%. */
export const LAPTOP = { width: 1280, height: 585 } as const;
/** A screen of 390 × 844. */
export const PHONE = { width: 390, height: 664 } as const;
export const LARGE = { width: 1920, height: 950 } as const;
