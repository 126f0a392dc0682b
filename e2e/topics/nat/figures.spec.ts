import type { Page } from '@playwright/test';
import { RESPONSE_IPV6 } from '#topics/nat/engine/stun/testing/vectors.ts';
import { expectShown, including, mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { expectNoLongTask } from '../../support/tasks.ts';
import { shouldCheck } from '../../support/thorough.ts';
import { describeFurtherOutcomes, FURTHER_OUTCOMES } from '../../support/topic-cases.ts';
import { getShareLink, goToEnd, pressControl } from '../paxos/support.ts';

/** Interaction with the NAT figures: device choice, packet loss, port guessing and STUN bytes. */

const locateNatMenu = (figure: FigureView, side: string) =>
  figure.root.locator(`[data-name=type-${side.toLowerCase()}]`);

function openSimulator(page: Page, scenario: string): Promise<FigureView> {
  const path = `/simulators/nat/?figure=simulator&scenario=${scenario}&f=0`;
  return FigureView.open(page, path, 'simulator');
}

test('a firewall’s table shows the entry that an outbound packet adds', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-doors/');
  const entries = figure.root.locator('.panel .entry');
  await expect(entries).toHaveCount(0);
  await figure.press('A sends');
  await expect(entries).toHaveCount(1);
});

test.describe('the network', () => {
  test('a pair of NATs is changed, compared and fixed', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/nat/two-cones/');

    await test.step('another kind in front of a side repeats the run, and it ends otherwise', async () => {
      await figure.openSettings();
      await locateNatMenu(figure, 'B').selectOption('symmetric');
      await expect(figure.tabs).toHaveCount(2);
      await goToEnd(figure);
      await expect(figure.caption).toContainText('cannot connect');
      await locateNatMenu(figure, 'A').selectOption('restricted-cone');
      await goToEnd(figure);
      await expect(figure.caption).toContainText('peer-reflexive');
      // The watched run stays, and is set beside the new one.
      await expect(figure.tabs).toHaveText([
        'Original run',
        mentions('B', 'symmetric'),
        mentions('A', 'restricted cone'),
      ]);
      await figure.press('Compare');
      await expect(figure.root.locator('.headings')).toContainText('A behind: restricted cone');
      await locateNatMenu(figure, 'A').selectOption('port-restricted-cone');
      await expect(figure.tabs).toHaveCount(3);
      await expect(figure.tabs.nth(1)).toHaveAttribute('aria-selected', 'true');
    });

    await test.step('remedies apply to one pair, which can be restored', async () => {
      await figure.press('Compare');
      await goToEnd(figure);
      await figure.press('Find a fix');
      await figure.root.locator('[data-fixes] button').first().click();
      await expect(figure.caption).toContainText('A and B connect', { timeout: 15_000 });
      await figure.press('Remove the fix');
      await expect(locateNatMenu(figure, 'B')).toHaveValue('symmetric');
      await expect(figure.caption).toContainText('cannot connect', { timeout: 15_000 });
      await locateNatMenu(figure, 'B').selectOption('full-cone');
      await expect(figure.root.locator('[data-fixes]')).toHaveCount(0);
    });
  });

  test('a relay is tried from the what-if menu, and the link to that has both runs', async ({
    page,
  }) => {
    const figure = await FigureView.open(page, '/embed/nat/a-minute-late/end/');
    await figure.press('What if…');
    await figure.press('Add a relay');
    // The end of the run corresponds to the end of the run with a relay.
    await expect(figure.caption).toContainText('through the relay');
    const link = new URL(await getShareLink(figure));
    const again = await FigureView.open(page, link.pathname + link.search);
    await expect(again.tabs).toHaveText(['Original run', 'Add a relay']);
    await expect(again.caption).toContainText('through the relay');
  });

  test('packets are delayed and dropped, and mappings expire', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/nat/two-cones/a-sends/');

    await test.step('a packet’s menu is opened and left by keys, and holds it back', async () => {
      const packet = figure.root.getByRole('button', { name: /duplicate A’s probe/ });
      await packet.focus();
      await page.keyboard.press('Enter');
      await expect(figure.root.getByRole('button', { name: 'Drop', exact: true })).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(packet).toBeFocused();
      await page.keyboard.press('Enter');
      await figure.press('Delay');
      await expect(figure.caption).toContainText('delays A’s probe');
      // The keys are the figure’s again.
      await page.keyboard.press('ArrowLeft');
      await expect(figure.caption).toContainText('A sends a probe');
    });

    await test.step('a pressed packet is lost, and a pressed mapping expires', async () => {
      await figure.tabs.first().click();
      await figure.press('Step');
      await figure.press('Step');
      await figure.root.getByRole('button', { name: /duplicate A’s probe/ }).click();
      await figure.root.getByRole('button', { name: 'Drop', exact: true }).click();
      await expect(figure.caption).toContainText('A’s probe is lost');
      await figure.root.getByRole('button', { name: /expire .* 198\.51/ }).click();
      await expect(figure.caption).toContainText(/198.51.100.20:40002.*expired/);
    });
  });

  test('a rule is changed by itself, and the link has it', async ({ page }) => {
    const figure = await openSimulator(page, 'hard-and-easy');
    await figure.press('Edit NAT rules');
    await figure.press('B’s NAT');
    await figure.root.getByLabel('Filtering of B’s NAT').selectOption('address-dependent');
    await expect(locateNatMenu(figure, 'B').locator(':checked')).toHaveText(/Custom/);
    await figure.root.getByRole('slider', { name: /^Frame/ }).press('End');
    await expect(figure.caption).toContainText('peer-reflexive');
  });

  test('a slider sets the first sender', async ({ page }) => {
    const figure = await openSimulator(page, 'linux-first');
    await figure.root.getByRole('slider', { name: 'First probe' }).fill('2');
    await expect(figure.root.locator('.lead')).toContainText(/B\b.*100.ms.*\bA/);
    await goToEnd(figure);
    await expect(figure.caption).not.toContainText('hole punching');
  });
});

/** Opens a cell's packets in a new tab, at the last frame. */
async function openPackets(figure: FigureView, address: RegExp): Promise<FigureView> {
  const tab = figure.page.context().waitForEvent('page');
  await figure.root.getByRole('link', { name: 'Show its packets' }).click();
  const page = await tab;
  await page.waitForURL(address);
  const opened = new FigureView(page);
  await opened.waitUntilReady();
  return opened;
}

test('a cell is guessed, played, and opened packet by packet', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/matrix/');
  await pressControl(figure, 'cell-5-3');
  await figure.press('relayed');
  await expectShown(figure, { events: including({ kind: 'cell', right: false }) });
  await expect(figure.caption).toContainText(mentions('hole punching', 'relayed'));
  const opened = await openPackets(figure, /two-cones/);
  await expect(locateNatMenu(opened, 'A')).toHaveValue('symmetric');
  await expect(locateNatMenu(opened, 'B')).toHaveValue('restricted-cone');
  await goToEnd(figure);
  await pressControl(figure, 'cell-2-9');
  await expect(figure.caption).toContainText(mentions('full cone', 'relay'));
});

test('ports are guessed cell by cell, and the page answers meanwhile', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/matrix/all/?f=all');
  await figure.openSettings();
  const cells = await figure.getFrame();
  await expectNoLongTask(page, async () => {
    await figure.press('Guess ports too');
    await expect(figure.caption).toContainText(mentions(256, '2,048', 12), { timeout: 30_000 });
  });
  expect(await figure.getFrame()).toBeGreaterThan(cells + 20);
  await expect(figure.button('Guess ports too')).toBeDisabled();
  await figure.press('Back');
  await expect(figure.button('Guess ports too')).toBeEnabled();
});

test('a STUN message is inspected, and replaced by the reader’s own', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/answer/');

  await test.step('any field of a message can be looked at', async () => {
    await figure.root.getByRole('button', { name: /^X-Address, byte 44/ }).click();
    await expect(figure.caption).toContainText('Bytes 44 to 47, X-Address');
    for (let byte = 0; byte < 4; byte += 1) await figure.press('Step');
    await expect(figure.caption).toContainText('192.0.2.1');
  });

  await test.step('a message of the reader’s own is read byte by byte', async () => {
    await figure.openSettings();
    const field = figure.root.getByLabel('in hexadecimal');
    await field.fill('my cat');
    await field.press('Enter');
    await expect(figure.root.getByRole('alert')).toContainText('20 bytes');
    // The answer of RFC 5769, section 2.3, as its text prints it.
    await field.fill(RESPONSE_IPV6.replaceAll(/(..)/g, '$1 '));
    await field.press('Enter');
    await expect(figure.caption).toContainText('92 bytes');
    await goToEnd(figure);
    await expect(figure.root).toContainText('✓ Fingerprint');
    if (!shouldCheck(FURTHER_OUTCOMES)) return;
    await figure.root
      .getByRole('button', { name: /^X-Address/ })
      .first()
      .click();
    for (let byte = 0; byte < 16; byte += 1) await figure.press('Step');
    await expect(figure.caption).toContainText('2001:db8:1234:5678:11:2233:4455:6677');
  });
});

test('more sockets are met sooner', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/birthday/');
  await figure.press('1024');
  await goToEnd(figure);
  await expect(figure.caption).toContainText('500 runs');
  await expect(figure.root.getByRole('button', { name: '1024' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
});

test('without UDP the talk goes back to the relay', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/upgrade/directly/');
  await figure.press('Block UDP at A');
  await expect(figure.tabs).toHaveCount(2);
  await goToEnd(figure);
  await expect(figure.picture).toContainText('A: no UDP');
  const [sent, delivered] = await figure.root
    .getByRole('row', { name: 'from B' })
    .getByRole('cell')
    .allTextContents();
  expect(Number(delivered)).toBeLessThan(Number(sent));
});

test('ICE without a TURN server is a run beside the one with it', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/ice-relay/end/');
  await expect(figure.caption).toContainText(/A selects.*relay → prflx/);
  await figure.openSettings();
  await figure.press('TURN server');
  await expect(figure.tabs).toHaveText(['Original run', 'Without a TURN server']);
  await goToEnd(figure);
  await expect(figure.caption).toContainText(mentions('ICE', 'failed'));
});

test('an ICE path shows its addresses, and a check is dropped from its checklist', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/nat/ice/first-check/');
  await figure.press('Show the addresses of host → srflx');
  await expect(figure.root.locator('.state')).toContainText(
    /192.168.1.5:40001.*198.51.100.20:40002/s,
  );
  await figure.press('Checklists');
  await figure.press('Drop B’s check of host → host');
  await expect(figure.caption).toContainText('lost');
});

test('B’s data passes the TURN server only with a permission', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/turn/');
  for (const name of ['A allocates', 'B sends']) await figure.press(name);
  await goToEnd(figure);
  await expect(figure.caption).toContainText('no permission');
  for (const name of ['A permits B', 'B sends']) await figure.press(name);
  await goToEnd(figure);
  await expect(figure.root.locator('[data-connection]')).toHaveAttribute(
    'data-connection',
    'relayed',
  );
});

test('what stands in front of a host is found out, whatever it is', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/discover-cone/verdict/');
  const finding = (name: RegExp) =>
    figure.root.locator('.findings').getByRole('row', { name }).getByRole('cell');
  await expect(finding(/^Mapping/)).toHaveText('endpoint-independent');
  // NAT testers disagree on this router, and the kernel gave both results.
  await figure.root.getByLabel('The router is').selectOption('Linux, open INPUT');
  await expect(finding(/RFC 3489/)).toHaveText('symmetric', { timeout: 20_000 });
  await expect(finding(/^Mapping/)).toHaveText('endpoint-independent');
});

describeFurtherOutcomes(() => {
  test('a cell that is left with the relay is opened with one, whatever the circumstances', async ({
    page,
  }) => {
    const figure = await FigureView.open(page, '/embed/nat/matrix/');
    await figure.openSettings();
    await figure.root.getByRole('combobox', { name: 'Network setup' }).selectOption('IPv6');
    await goToEnd(figure);
    await pressControl(figure, 'cell-1-9');
    const opened = await openPackets(figure, /ipv6/);
    await expect(locateNatMenu(opened, 'B')).toHaveValue('udp-blocked');
    await goToEnd(opened);
    await expect(opened.caption).toContainText('through the relay');
    // The server that is drawn is the one that is talked to.
    await expect(opened.picture.getByText('[2001:db8::9]:443').first()).toBeVisible();
  });
});
