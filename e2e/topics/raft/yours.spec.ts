import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { getShareLink } from '../paxos/support.ts';

/** Custom input of the Raft figures: recorded runs, and output of etcdctl. */

const COMPARED = 'src/topics/raft/compared';
const trace = readFileSync(`${COMPARED}/etcd/trace.ndjson.gz`);
const createUpload = (name: string, buffer: Buffer) => ({ name, mimeType: 'text/plain', buffer });
const file = (figure: FigureView) => figure.root.locator('input[type=file]');

test('a trace of real servers is stepped, and sent nowhere', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/seven-logs/');
  const sent: string[] = [];
  page.on('request', (request) => request.method() !== 'GET' && sent.push(request.url()));
  await file(figure).setInputFiles(createUpload('mine.ndjson.gz', trace));
  await expect(figure.root.getByRole('status')).toContainText('mine.ndjson.gz: all 300 steps');
  await expect(figure.caption).toContainText('The timer of S3 runs out');
  await figure.press('Step');
  await expect(figure.caption).toContainText('S5 votes for S3');
  await figure.press('Embed');
  await expect(figure.root).toContainText('no link can hold it');
  expect(sent).toEqual([]);
});

test('a diverging run opens at the divergence, and an invalid line is named', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/seven-logs/');
  const lines = gunzipSync(trace).toString().split('\n');
  const changed = lines.with(118, lines[118]!.replace('"index":6', '"index":7'));
  await file(figure).setInputFiles(createUpload('other.ndjson', Buffer.from(changed.join('\n'))));
  await expect(figure.caption).toContainText('At line 119 the two part.');
  await file(figure).setInputFiles(
    createUpload('torn.ndjson', Buffer.from(lines.join('\n').slice(0, 9_000))),
  );
  await expect(figure.root.getByRole('alert')).toContainText(/^Line \d+ is no JSON/);
  await expect(figure.caption).toContainText('At line 119 the two part.');
});

test('a run may be dropped on the picture, and the page stays', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/seven-logs/');
  const script = readFileSync(`${COMPARED}/etcd/campaign.txt`, 'utf8');
  const dataTransfer = await page.evaluateHandle((text) => {
    const carried = new DataTransfer();
    carried.items.add(new File([text], 'campaign.txt'));
    return carried;
  }, script);
  const stopped = await figure.picture.evaluate((picture, carried) => {
    const init = { bubbles: true, cancelable: true, dataTransfer: carried };
    return !picture.dispatchEvent(new DragEvent('dragover', init));
  }, dataTransfer);
  expect(stopped, 'else the browser would open the file instead').toBe(true);
  await figure.picture.dispatchEvent('drop', { dataTransfer });
  await expect(figure.root.getByRole('status')).toContainText('campaign.txt: all');
});

const EXAMPLE = /10\.0\.0\.11 and 10\.0\.0\.13 both say that they lead|3 members were asked/;

test('a pasted status is answered, and a link holds it', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/your-cluster/');
  const field = figure.root.getByRole('textbox', { name: /^What etcdctl/ });
  await field.fill(readFileSync(`${COMPARED}/status/no-leader.txt`, 'utf8'));
  await expect(figure.root.locator('.answer')).toContainText('Nobody leads');
  await expect(figure.caption).toContainText('only 2 of 4 voters answer');
  await figure.press('Step');
  await expect(figure.caption).toHaveText('10.0.0.11 and 10.0.0.12 did not answer.');
  const opened = await FigureView.open(page, await getShareLink(figure));
  await expect(opened.caption).toHaveText('10.0.0.11 and 10.0.0.12 did not answer.');
});

test('a changed text leaves no picture of the old one', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/your-cluster/');
  const field = figure.root.getByRole('textbox', { name: /^What etcdctl/ });
  await field.fill(readFileSync(`${COMPARED}/status/four.txt`, 'utf8'));
  await expect(figure.caption).toContainText('4 voters answered');
  await field.fill('Error: etcdserver: mvcc: database space exceeded');
  await expect(figure.root.locator('.answer')).toContainText('reached its quota');
  await expect(figure.caption).toHaveText(EXAMPLE);
});

test('a lease that the clocks allow makes the old leader ask first', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/who-do-you-ask/read/');
  await expect(figure.caption).toContainText('A answers b, the value of yesterday.');
  await figure.press('Make the lease 9 s');
  await expect(figure.caption).toContainText('it asks the others first');
  await figure.root.getByRole('slider', { name: /^Clock error/ }).fill('20');
  await expect(figure.caption).toContainText('A answers b, the value of yesterday.');
  await expect(figure.root).toContainText('= 7.3 s');
});

test('with pre-vote a returning server does not depose the leader', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/wanderer/answered/');
  await expect(figure.caption).toContainText('its higher term unseats S1');
  await figure.press('Ask first (PreVote)');
  await expect(figure.caption).toContainText('gives up', { timeout: 15_000 });
  await figure.root.getByRole('button', { name: 'Pull the cable of S1' }).click();
  await expect(figure.caption).toContainText('The cable of S1 is out.');
});

test('a leader that exits when it cannot write is replaced', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/lame-duck/stuck/');
  await expect(figure.caption).toContainText('nobody else was elected');
  await figure.press('Exit, as etcd does');
  await expect(figure.caption).toHaveText(
    'B leads, and takes writes again. Nobody could write for 10 seconds.',
  );
});
