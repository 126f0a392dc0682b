/** A scenario whose picture can be compared. */
export interface Entry {
  /** `<topic>/<scenario>`, as in the path of its embed page. */
  readonly name: string;
  /** ID of its topic or piece. */
  readonly owner: string;
  /** Name of its kind of figure, which is unique within the owner. */
  readonly kind: string;
  /** Label or index; absent if the working tree does not have the scenario. */
  readonly keyFrame?: string | number;
}

/** Names of the scenarios of each site. */
type Sides = readonly ReadonlySet<string>[];

const getTopic = (name: string): string => name.split('/')[0]!;
const joinDistinct = (names: readonly string[]): string => [...new Set(names)].join(', ');

/** Lists the scenarios that any side has. `known` has those of the working tree. */
export function listEntries(known: readonly Entry[], sides: Sides): readonly Entry[] {
  const names = new Set(sides.flatMap((side) => [...side]));
  const knownNames = new Set(known.map(({ name }) => name));
  const owners = known.map(({ owner }) => owner).sort((a, b) => b.length - a.length);
  // The ID of a piece's scenario starts with the ID of the piece.
  const findOwner = (name: string): string =>
    owners.find((owner) => `${name}-`.startsWith(`pieces/${owner}-`)) ?? getTopic(name);
  const others = [...names].filter((name) => !knownNames.has(name));
  return [
    ...known.filter(({ name }) => names.has(name)),
    ...others.map((name) => ({ name, owner: findOwner(name), kind: name })),
  ];
}

const isInGroup = ({ name, owner }: Entry, group: string): boolean =>
  owner === group || getTopic(name) === group;

function describeValidNames(entries: readonly Entry[], wrongName: string): string {
  const related = entries.filter((entry) => isInGroup(entry, getTopic(wrongName)));
  if (related.length > 0) return `Scenarios: ${joinDistinct(related.map(({ name }) => name))}.`;
  const ofPieces = entries.filter(({ name, owner }) => getTopic(name) !== owner);
  return [
    `Topics: ${joinDistinct(entries.map(({ name }) => getTopic(name)))}.`,
    `Pieces: ${joinDistinct(ofPieces.map(({ owner }) => owner))}.`,
    `A scenario is named with its topic, as in ${entries[0]?.name}.`,
  ].join('\n');
}

/**
 * Selects the named scenarios. Of each named topic or piece (of all, without names) it selects the
 * first common scenario of each kind, and those that a side lacks. Throws for an unknown name.
 */
export function selectEntries(
  entries: readonly Entry[],
  sides: Sides,
  names: readonly string[],
  hasEveryScenario = false,
): readonly Entry[] {
  for (const name of names) {
    if (entries.some((entry) => entry.name === name || isInGroup(entry, name))) continue;
    const valid = describeValidNames(entries, name);
    throw new Error(`There is no topic, piece or scenario “${name}”.\n${valid}`);
  }
  const common = entries.filter(({ name }) => sides.every((side) => side.has(name)));
  const isFirstOfKind = (entry: Entry): boolean =>
    entry === common.find(({ owner, kind }) => owner === entry.owner && kind === entry.kind);
  return entries.filter((entry) => {
    if (names.includes(entry.name)) return true;
    if (names.length > 0 && !names.some((name) => isInGroup(entry, name))) return false;
    return hasEveryScenario || !common.includes(entry) || isFirstOfKind(entry);
  });
}
