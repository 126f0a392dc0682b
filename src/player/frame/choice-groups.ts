/** Up to this many choices are read faster in one row. */
const MAX_UNGROUPED = 6;

/**
 * Groups what-if choices by the first word of their labels, which is an actor (“R0 crashes”) or a
 * verb (“Drop the packet”). Choices that share it with no other form the last group.
 */
export function groupChoices<Choice extends { readonly label: string }>(
  choices: readonly Choice[],
): readonly (readonly Choice[])[] {
  if (choices.length <= MAX_UNGROUPED) return [choices];
  const byWord = new Map<string, Choice[]>();
  for (const choice of choices) {
    const word = choice.label.split(/[\s’:,]/)[0]!;
    byWord.set(word, [...(byWord.get(word) ?? []), choice]);
  }
  const groups = [...byWord.values()];
  const singles = groups.filter((group) => group.length === 1).flat();
  return [...groups.filter((group) => group.length > 1), singles].filter(
    ({ length }) => length > 0,
  );
}
