import { type AnyScenario, loadConfig } from '../lab/engine.ts';
import type { FoundFigure } from './figure-registry.ts';

/** What a link to a run in an article leads to, or why it cannot be followed, in words. */
export interface LinkedRun {
  readonly scenario?: AnyScenario;
  readonly notice?: string;
}

const refused = (reason: string): LinkedRun => ({
  notice: `This link could not be followed: ${reason}.`,
});

/**
 * Finds the scenario of a link such as `?figure=punch&scenario=two-cones&v=1&f=17`, its configuration
 * loaded. Where the figure in `mount` cannot show it, the page is left for the scenario's own.
 */
export async function linkedRun(
  mount: Element,
  topic: string,
  link: URLSearchParams,
  { scenario, scenarios }: FoundFigure,
): Promise<LinkedRun> {
  const figure = link.get('figure')!;
  const id = link.get('scenario');
  const isNamed = mount.contains(document.getElementById(figure));
  if (id === null && !isNamed) return refused(`there is no figure “${figure}” here`);
  const shown = id === null ? scenario : scenarios.find((s) => s.id === id);
  if (isNamed && shown) return { scenario: await loadConfig(shown) };
  const page = new URL(`/embed/${topic}/${encodeURIComponent(id!)}/`, location.href);
  // Without a connection the browser says so itself.
  const exists = await fetch(page, { method: 'HEAD' }).then(
    ({ ok }) => ok,
    () => true,
  );
  if (!exists) return refused(`there is no run called “${id}”`);
  for (const [name, value] of link)
    if (name !== 'figure' && name !== 'scenario') page.searchParams.set(name, value);
  location.replace(page);
  return new Promise(() => {});
}
