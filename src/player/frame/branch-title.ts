import { describeConfigChange, getBranchConfig } from '#core/configure.ts';
import type { AnyScenario } from '#core/engine.ts';
import { formatCount } from '#core/format.ts';
import { type Branch, isSameValue, type Timeline } from '#core/timeline.ts';

/** Lists a branch's changed settings, starting with those that no earlier branch has. */
function listSettings(branches: readonly Branch[], { id, title }: Branch): readonly string[] {
  const earlier = branches.flatMap((each) => (each.id < id ? each.title.split('; ') : []));
  return title
    .split('; ')
    .sort((a, b) => Number(earlier.includes(a)) - Number(earlier.includes(b)));
}

/** Returns the short name of a branch: “Your run 2” for a fork, or else a changed setting. */
export function getBranchName({ scenario, branches }: Timeline, branch: Branch): string {
  const getName = (each: Branch): string => {
    if (each.parent !== null) return scenario.branchName ?? 'Your run';
    const [first, ...others] = listSettings(branches, each);
    return others.length > 0 ? `${first} (+${formatCount(others.length, 'setting')})` : first!;
  };
  const name = getName(branch);
  const number = branches.filter((each) => each.id <= branch.id && getName(each) === name).length;
  if (number <= 1) return name;
  return branch.parent === null ? `${name} (${number})` : `${name} ${number}`;
}

/** Returns what a branch's name leaves out: further settings, and the reader's latest action. */
export function getBranchDetails({ scenario, branches }: Timeline, branch: Branch): string {
  const { parent, run, frames } = branch;
  const settings = parent === null ? listSettings(branches, branch).slice(1) : [];
  const own = run.deviations.filter(({ action }) => !scenario.isAutomatic?.(action));
  const latest = own.at(-1);
  if (!latest) return settings.join('; ');
  const label = scenario.engine.describe(frames[latest.at]!.state, latest.action);
  const earlier = own.length > 1 ? `, after ${own.length - 1} more of your actions` : '';
  return [...settings, `${label} from frame ${latest.at}${earlier}`].join('; ');
}

/** Returns the title of a branch beside another: the settings, or else the first action, that differ. */
export function describeDifference(
  timeline: Timeline,
  branch: Branch,
  other: Branch,
  describeSettings?: AnyScenario['describeSettings'],
): string {
  const { scenario } = timeline;
  if (branch.run.scenario !== other.run.scenario)
    return branch.id === 0 ? scenario.title : getBranchName(timeline, branch);
  const [config, otherConfig] = [branch, other].map((each) => getBranchConfig(timeline, each));
  if (!isSameValue(config, otherConfig))
    return (
      describeConfigChange(scenario, config, otherConfig, describeSettings) ??
      getBranchName(timeline, branch)
    );
  const name = getBranchName(timeline, branch);
  const first = branch.frames.find(
    (frame, i) => frame !== other.frames[i] && !isSameValue(frame.action, other.frames[i]?.action),
  );
  if (!first) return name;
  const label = scenario.engine.describe(branch.frames[first.index - 1]!.state, first.action);
  return `${name}: “${label}” in step ${first.index}`;
}
