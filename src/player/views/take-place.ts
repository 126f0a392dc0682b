/**
 * Gives a view the place of its figure's picture and state. The attribute `data-viewing` hides
 * those parts, and the stage grows by their height, so that the caption and the bar stay put.
 * Returns the function that undoes it.
 */
export function takePlace(view: HTMLElement): (() => void) | undefined {
  const stage = view.parentElement!;
  const figure = stage.parentElement!;
  // A compared branch follows the figure's own stage.
  if (!figure.matches('.figure')) return undefined;

  const leave = (): void => {
    stage.style.removeProperty('--kept-height');
    figure.removeAttribute('data-viewing');
  };
  const describeLayout = (): string =>
    [
      figure.offsetWidth,
      figure.dataset.scenario,
      ...['teaching', 'comparing', 'sharing'].map((name) => figure.classList.contains(name)),
    ].join();
  let layout = '';
  const arrange = (): void => {
    if (describeLayout() === layout) return;
    leave();
    const height = figure.scrollHeight;
    figure.setAttribute('data-viewing', '');
    const lost = height - figure.scrollHeight;
    stage.style.setProperty('--kept-height', `${stage.offsetHeight + lost}px`);
    layout = describeLayout();
  };
  arrange();

  let request = 0;
  // Resizing an element in its own observer's callback is reported as an error.
  const resizes = new ResizeObserver(() => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(arrange);
  });
  resizes.observe(figure);
  const changes = new MutationObserver(arrange);
  changes.observe(figure, { attributeFilter: ['class', 'data-scenario'] });
  return () => {
    cancelAnimationFrame(request);
    resizes.disconnect();
    changes.disconnect();
    leave();
  };
}
