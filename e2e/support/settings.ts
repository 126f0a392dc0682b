import { expect, type FigureView } from './site.ts';

/**
 * Takes an action, and then changes each of the figure's settings in turn. The reader's branch has
 * to stay, and the branch that is shown has the action or says why it does not.
 */
export async function expectRunToSurviveSettings(figure: FigureView): Promise<void> {
  const whatIf = figure.button('What if…');
  if (!(await whatIf.isVisible())) return;
  await figure.root.press('Home');
  await whatIf.click();
  const choices = figure.root.getByRole('group', { name: 'What if' });
  await choices.waitFor();
  const choice = choices.locator('.choices button').first();
  if ((await choice.count()) === 0) return figure.press('Cancel');
  await choice.click();
  await figure.root.locator('.branches [role=tab]').nth(1).waitFor();

  const faults = await figure.root.evaluate(async (root) => {
    const settle = () => new Promise((resume) => setTimeout(resume));
    const getShown = () => root.querySelector<HTMLButtonElement>('.branches [aria-selected=true]');
    const listControls = () => [
      ...root.querySelectorAll<HTMLElement>(
        '.side :is(select, [type=range], [role=switch], .switch [aria-pressed=false]):enabled',
      ),
    ];
    const ownId = getShown()!.value;
    const namesAction = (tab: Element | null) => /from frame \d/.test(tab?.textContent ?? '');
    // The first choice may itself be a setting.
    const hadAction = namesAction(getShown());
    // A run has a tab, or else an option in the menu of other runs.
    const findOwn = () => root.querySelector<HTMLElement>(`.branches [value="${ownId}"]`);
    const showOwn = () => {
      const menu = findOwn()!.closest('select');
      if (!menu) return findOwn()!.click();
      menu.value = ownId;
      menu.dispatchEvent(new Event('change', { bubbles: true }));
    };
    const found: string[] = [];
    for (const index of listControls().keys()) {
      showOwn();
      await settle();
      const control = listControls()[index];
      if (!control) continue;
      const name = (control.closest('label, .switch') ?? control).textContent.trim().slice(0, 40);
      if (control instanceof HTMLSelectElement)
        control.selectedIndex = (control.selectedIndex + 1) % control.length;
      else if (control instanceof HTMLInputElement)
        control.value = control.value === control.max ? control.min : control.max;
      else control.click();
      for (const type of ['input', 'change'])
        control.dispatchEvent(new Event(type, { bubbles: true }));
      await settle();

      const shown = getShown();
      const notice = root.querySelector('.caption .setting-note')?.textContent ?? '';
      const hasAction = shown?.value === ownId || namesAction(shown);
      if (!findOwn()) return [...found, `“${name}” discards the branch`];
      if (hadAction && !hasAction && !/setting prevents|new run/.test(notice))
        found.push(`“${name}” leaves the action out`);
    }
    return found;
  });
  expect(faults).toEqual([]);
}
