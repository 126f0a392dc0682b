/** Width that the original run's tab, Close and the menu need, in CSS pixels. */
const FIXED_WIDTH_PX = 250;
/** Width in which a tab shows most names whole. */
const TAB_WIDTH_PX = 215;

/** Selects the runs that get a tab in a row of some width: the original, the shown one and the latest. */
export function selectTabs<Run extends { readonly id: number }>(
  runs: readonly Run[],
  shown: number,
  width: number,
): readonly Run[] {
  const room = Math.max(1, Math.floor((width - FIXED_WIDTH_PX) / TAB_WIDTH_PX));
  const latest = runs
    .slice(1)
    .toSorted((a, b) => Number(a.id === shown) - Number(b.id === shown))
    .slice(-room);
  return runs.filter((run) => run.id === 0 || latest.includes(run));
}
