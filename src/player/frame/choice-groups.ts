/** Up to this many choices are read faster in one group. */
const MAX_UNGROUPED = 6;
/** The subject of a label, as in “R0 crashes”, “Ada: cancel” or “A’s timer fires”. */
const SUBJECT = /^(\p{L}[\p{L}\d]*)(?::|’s| \p{Ll}+s\b)/u;
/** The short name of a party, such as “C” or “p1”. */
const SHORT_NAME = /^(\p{Lu}|\p{L}\d+)$/u;

export interface ChoiceGroup<Choice> {
  /** Absent for the choices that have no actor. */
  readonly actor?: string;
  readonly choices: readonly Choice[];
}

/** Returns the subject of a label, or else the first party that it names, as in “Crash C”. */
function findActor(label: string, subjects: ReadonlySet<string>): string | undefined {
  const words = label.match(/[\p{L}\d]+/gu) ?? [];
  return words.find((word) => subjects.has(word) || SHORT_NAME.test(word));
}

/** Groups what-if choices by their actors, in alphabetical order. Those without one come last. */
export function groupChoices<Choice extends { readonly label: string }>(
  choices: readonly Choice[],
): readonly ChoiceGroup<Choice>[] {
  if (choices.length <= MAX_UNGROUPED) return choices.length > 0 ? [{ choices }] : [];
  const named = choices.flatMap(({ label }) => SUBJECT.exec(label)?.[1] ?? []);
  // A single match may be an imperative with a plural, as in “Deliver messages by hand”.
  const subjects = new Set(named.filter((word, i) => named.indexOf(word) < i));
  const actors = choices.map(({ label }) => findActor(label, subjects));
  const select = (actor: string | undefined) => choices.filter((_, i) => actors[i] === actor);
  const groups = [...new Set(actors)]
    .filter((actor) => actor !== undefined)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((actor) => ({ actor, choices: select(actor) }));
  return actors.includes(undefined) ? [...groups, { choices: select(undefined) }] : groups;
}
