import type { Locator } from '@playwright/test';
import type { FigureView } from '../../support/site.ts';

/** Locates a control in the figure by its `data-name`. */
export const locateControl = (figure: FigureView, name: string): Locator =>
  figure.root.locator(`[data-name="${name}"]`);
export const pressControl = (figure: FigureView, name: string) =>
  locateControl(figure, name).click();
/** Locates a message in the list by its kind, ballot, acceptor and value, such as `2a_0_3_0`. */
export const locateMessage = (figure: FigureView, name: string): Locator =>
  figure.root.locator(`ul [data-message="${name}"]`);
export const pressMessage = (figure: FigureView, name: string, button: string): Promise<void> =>
  locateMessage(figure, name).getByRole('button', { name: button }).click();
/** Locates the announced refusal. */
export const locateAlert = (figure: FigureView) => figure.root.getByRole('alert');
/** Goes to the last frame by its key. */
export const goToEnd = async (figure: FigureView) => {
  await figure.root.focus();
  await figure.page.keyboard.press('End');
};

/** The link that Share offers. */
export async function getShareLink(figure: FigureView): Promise<string> {
  await figure.press('Embed');
  return figure.root.getByLabel(/A link to frame/).inputValue();
}
