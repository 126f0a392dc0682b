import type { Page } from '@playwright/test';
import { addToTalk, chooseDestination, tickStops } from '../../e2e/support/embed-panel.ts';
import { FigureView } from '../../e2e/support/site.ts';
import { DISPLAY_CONTROLS } from '../display-controls.ts';
import { NAMED_RUNS } from '../own-input.ts';

const ADD = 'Add to my talk';
/** Has characters that JSON, HTML and `String.replace` treat specially. */
const TITLE = 'Week 3: “Quorums” & <b>"more"</b> </script> $& \\ 合意';

async function addWhatIf(page: Page): Promise<void> {
  const figure = await FigureView.open(page, '/embed/paxos/second-proposer/?f=4&show=timeline');
  await figure.takeFirstChoice();
  await figure.skipConsequences();
  await figure.press('Embed');
  await addToTalk(figure);
}

async function addTickedFrames(page: Page): Promise<void> {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=2&share=1');
  await tickStops(figure, 'dies', 'enters');
  await chooseDestination(figure, 'My talk');
  await figure.root.getByLabel('Title').fill(TITLE);
  await addToTalk(figure);
}

async function addQuestion(page: Page): Promise<void> {
  const figure = await FigureView.open(page, '/embed/sync/rebase/?f=2&share=ask');
  await page.getByLabel('Your question').fill('Who decides, and “why”?');
  await page.getByLabel(/^Choices/).fill('The client\nThe server');
  await page.getByLabel('Correct choice').selectOption({ label: 'b: The server' });
  await page.getByLabel(/^Explanation of the answer/).fill('It orders the writes.');
  await addToTalk(figure);
}

async function addSimulatorRun(page: Page): Promise<void> {
  const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
  await DISPLAY_CONTROLS['server:C']!.choose(figure);
  await figure.press('Crash');
  await figure.skipConsequences();
  await figure.press('Embed');
  await addToTalk(figure);
}

async function addChangedSetting(page: Page): Promise<void> {
  const figure = await FigureView.open(page, '/embed/pieces/token-bucket/');
  await figure.root.getByLabel('Bucket size').selectOption({ index: 0 });
  await figure.press('Embed');
  await addToTalk(figure);
}

async function addNamedRuns(page: Page): Promise<void> {
  for (const { page: path, figure: id, enter } of Object.values(NAMED_RUNS)) {
    const figure = await FigureView.open(page, path, id);
    await enter(figure);
    await figure.root.press('End');
    await figure.press('Embed');
    await addToTalk(figure);
  }
}

/** Fills the fields of the slide that is being edited, by their labels. */
async function fillSlide(page: Page, fields: Readonly<Record<string, string>>): Promise<void> {
  const slide = page.getByRole('group', { name: /^Slide \d+$/ });
  for (const [name, text] of Object.entries(fields))
    await slide.getByRole('textbox', { name: new RegExp(`^${name}`) }).fill(text);
}

/** Fills every field of the editor, adds a section with a text slide, and marks a place. */
async function editTalk(page: Page): Promise<void> {
  const press = (name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).last().click();
  await page.getByLabel('Speaker', { exact: true }).fill('A. Lecturer, “Systems” 101');
  await press('Edit slide 1');
  await fillSlide(page, { Subtitle: 'Who decides?', Notes: 'Greet the class.' });
  await press('Edit slide 3');
  await fillSlide(page, {
    'Text below the figure': 'A quorum decides.',
    Notes: `Ask first.\n${TITLE}`,
    Choices: 'Yes\nNo',
    'Deliberately broken': 'nothing is synced',
    'Bold words': 'quorum',
  });
  await press('Add a section');
  await page
    .getByLabel(/^Name of section/)
    .last()
    .fill('Summary');
  await press('Add a text slide');
  await page
    .getByLabel(/^Title of slide/)
    .last()
    .fill('What to remember');
  await fillSlide(page, {
    Points: `Any two quorums overlap.\n${TITLE}`,
    Table: ' | Paxos\nrounds | 1 \\| 2',
    Link: '/simulators/paxos/',
  });
  await press('Add a figure');
}

/** Collects a talk with each kind of slide as a speaker does, and ends on the page of its list. */
export async function collectOwnTalk(page: Page): Promise<void> {
  for (const add of [addWhatIf, addTickedFrames, addQuestion, addSimulatorRun, addChangedSetting])
    await add(page);
  await addNamedRuns(page);
  await page.goto('/figures/lsm/');
  await page.getByRole('button', { name: ADD }).first().click();
  await page.getByRole('link', { name: 'Open my talk' }).click();
  await page.getByLabel('Title of the talk').fill(TITLE);
  await page.getByRole('button', { name: 'Move slide 3 up' }).click();
  await editTalk(page);
}
