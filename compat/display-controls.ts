import type { Locator } from '@playwright/test';
import { expect, type FigureView } from '../e2e/support/site.ts';

interface DisplayControl {
  readonly choose: (figure: FigureView) => Promise<unknown>;
  readonly expectChosen: (figure: FigureView) => Promise<void>;
}

const createButtonControl = (name: string): DisplayControl => ({
  choose: (figure) => figure.press(name),
  expectChosen: (figure) => expect(figure.button(name)).toHaveAttribute('aria-pressed', 'true'),
});

const locateKey = ({ root }: FigureView): Locator => root.getByLabel('Key', { exact: true });

async function openComparison(figure: FigureView): Promise<Locator> {
  await figure.press('More');
  return figure.root.getByLabel('Compare the causal tree with');
}

/** The present control of each recorded value of the link parameter `display`. */
export const DISPLAY_CONTROLS: Readonly<Record<string, DisplayControl>> = {
  'server:C': createButtonControl('Server C'),
  'algorithm:fugue': createButtonControl('Fugue'),
  'compared:rga': {
    choose: async (figure) => (await openComparison(figure)).selectOption('rga'),
    expectChosen: async (figure) => expect(await openComparison(figure)).toHaveValue('rga'),
  },
  'key:k': {
    choose: (figure) => locateKey(figure).fill('k'),
    expectChosen: (figure) => expect(locateKey(figure)).toHaveValue('k'),
  },
};
