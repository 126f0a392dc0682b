import { type Component, hydrate, mount } from 'svelte';
import { withoutHiddenLayout } from '#drawing/hidden-layout.ts';
import { followTranslation } from '../browser/translation.ts';

const CONTROLS = 'a, button, input, select, textarea, summary, [tabindex]';

/** Replaces prerendered markup, and hands its focus and its early input on to the new controls. */
function replaceMarkup<Exports>(target: Element, render: () => Exports): Exports {
  const listControls = () => [...target.querySelectorAll<HTMLElement>(CONTROLS)];
  const [before, focused] = [listControls(), document.activeElement];
  const nodes = [...target.childNodes];
  // A component's markup starts with a comment. Anchors may precede it.
  for (const node of nodes.slice(nodes.findIndex((each) => each instanceof Comment))) node.remove();
  const exports = render();
  const after = listControls();
  const findSuccessor = (element: Element | null): HTMLElement | undefined =>
    after[before.indexOf(element?.closest(CONTROLS) as HTMLElement)];
  findSuccessor(focused)?.focus({ preventScroll: true });
  window.early = window.early.map((input) => ({
    ...input,
    target: findSuccessor(input.target) ?? input.target,
  }));
  return exports;
}

/**
 * Hydrates a prerendered component, or renders it into an empty element. Markup that a translator
 * has changed cannot be hydrated, so it is rendered again.
 */
export function startComponent<Props extends object, Exports extends object>(
  component: Component<Props, Exports>,
  options: { readonly target: Element; readonly props: Props },
): Exports {
  const { target } = options;
  const root = component as Component<object, Exports>;
  let exports: Exports;
  if (!target.firstChild) exports = mount(root, options);
  else if (target.querySelector('font'))
    exports = replaceMarkup(target, () => mount(root, options));
  else exports = withoutHiddenLayout(target, () => hydrate(root, options));
  followTranslation(target);
  return exports;
}
