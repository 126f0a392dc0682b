import type { Page } from '@playwright/test';

/** Returns the name of the focused control if the middle of its part in the window is covered. */
function nameCoveredFocus(): string | null {
  const control = document.activeElement!;
  const { left, right, top, bottom } = control.getClientRects()[0]!;
  const front = document.elementFromPoint(
    (Math.max(left, 0) + Math.min(right, innerWidth)) / 2,
    (Math.max(top, 0) + Math.min(bottom, innerHeight)) / 2,
  );
  if (control.contains(front) || front?.contains(control)) return null;
  return control.ariaLabel || control.textContent || control.outerHTML;
}

/** Presses Tab repeatedly, and lists the controls that are covered when they get the focus. */
export async function listCoveredTabStops(page: Page, presses: number): Promise<readonly string[]> {
  const covered: string[] = [];
  for (let i = 0; i < presses; i++) {
    await page.keyboard.press('Tab');
    const name = await page.evaluate(nameCoveredFocus);
    if (name) covered.push(name);
  }
  return covered;
}
