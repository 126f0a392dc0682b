interface Named {
  readonly id: string | undefined;
  readonly scenario: string | undefined;
}

/**
 * Lists the element IDs of an article's figures. A default ID comes from the scenario, so that links
 * survive when another figure is inserted. Its prefix keeps it apart from the IDs of headings.
 */
export function assignFigureIds(figures: readonly Named[]): readonly string[] {
  const taken = new Set(figures.map(({ id }) => id));
  return figures.map(({ id, scenario }, index) => {
    if (id) return id;
    const stem = index === 0 ? 'opening' : `figure-${scenario ?? 'run'}`;
    let candidate = stem;
    for (let count = 2; taken.has(candidate); count++) candidate = `${stem}-${count}`;
    taken.add(candidate);
    return candidate;
  });
}
