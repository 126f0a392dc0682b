import { mentions } from '#e2e/support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '#e2e/support/site.ts';

test('a press in Fast Paxos is played, or answered with the reason against it', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/paxos/fast-collision/');
  for (let i = 0; i < 8; i++) await figure.press('Step');
  const button = (name: string) => figure.root.getByRole('button', { name });
  await button('R0, Ballot 0: why nothing can be done').click();
  await figure.expectFrame(8);
  await expect(figure.root.getByRole('alert')).toContainText(mentions('R0', 'green', 'ballot 0'));
  for (const member of ['R1', 'R0', 'R2']) await button(`${member} promises ballot 1`).click();
  await figure.expectFrame(11);
  await button('R1 proposes blue in ballot 1').click();
  await expect(figure.root.getByRole('alert')).toContainText(mentions('R1', 'not', 'blue'));
  await button('R1 proposes green in ballot 1').click();
  await figure.expectFrame(12);
});
