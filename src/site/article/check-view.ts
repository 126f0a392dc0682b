import { findSpec } from '#catalog/figures.ts';
import { listViews } from '#player/views/view.ts';
import type { NamedFigure } from '../content/figure-names.ts';
import { checkName, type Place } from '../content/source-error.ts';

/** Throws if the attribute `show` names a view that the figure does not have. */
export async function checkView(
  place: Place,
  { topic, figure }: Omit<NamedFigure, 'scenario'>,
  show: string | undefined,
): Promise<void> {
  if (show) checkName(place, `view of ${figure}`, show, listViews(await findSpec(topic, figure)));
}
