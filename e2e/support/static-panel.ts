import type { FigureView } from './site.ts';

/**
 * Lists the gaps that hidden controls leave in a figure's panels on a page without JavaScript, from
 * which a release draws its stills: empty panels, labels without a value, and empty table cells.
 */
export const findStaticGaps = ({ root }: FigureView): Promise<readonly string[]> =>
  root.evaluate((figure) => {
    const { dataset } = document.documentElement;
    const listLaidOut = (selector: string) =>
      [...figure.querySelectorAll<HTMLElement>(selector)].filter((one) => one.checkVisibility());
    const isPainted = (element: Element) => element.checkVisibility({ visibilityProperty: true });
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
    const hasText = (element: HTMLElement) => element.innerText.trim() !== '';
    const fields = listLaidOut('.panel :is(select, [type=number])').filter(isPainted);
    const boxes = listLaidOut('div.panel, .panel :is(th, td):has(button)').filter(hasText);
    delete dataset.js;
    const gaps = [
      ...fields.filter((one) => !isPainted(one)),
      ...boxes.filter((one) => !hasText(one)),
    ]
      .filter((one) => one.checkVisibility())
      .map((one) => `${one.localName}: ${one.textContent.trim().slice(0, 40)}`);
    dataset.js = '';
    return gaps;
  });
