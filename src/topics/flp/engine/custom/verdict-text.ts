import { formatInteger } from '#core/format.ts';
import type { LapEvidence } from './fair-schedule.ts';
import type { SearchSummary } from './record.ts';

const NUMBER_WORDS = [
  'No',
  'One',
  'Two',
  'Three',
  'Four',
  'Five',
  'Six',
  'Seven',
  'Eight',
  'Nine',
  'Ten',
];
const spellNumber = (count: number) => NUMBER_WORDS[count] ?? String(count);

const LAP_TEXTS = {
  rising: 'Each lap is the last with higher numbers.',
  same: 'Each lap is the same as the last.',
};

function describeObstacle({ obstacle }: LapEvidence): string {
  if (!obstacle) return 'Later laps were not played.';
  const { line, lap } = obstacle;
  return lap
    ? `Near lap ${formatInteger(lap)}, line ${line} comes out differently.`
    : `Line ${line} may come out differently in a later lap.`;
}

/** Describes the protocol's failure with a title and a sentence or two. */
export function describeSearchSummary({
  fate,
  configurations,
  cases,
  steps,
  limit,
}: SearchSummary): {
  readonly title: string;
  readonly detail: string;
} {
  const count = formatInteger(configurations);
  const all = limit
    ? `first ${count} positions`
    : `${count} positions that this protocol can reach`;
  const agreement = `No two decide differently in the ${all}${limit ? '; the rest were not checked' : ''}.`;
  switch (fate.kind) {
    case 'conflict':
      return {
        title: 'Two decide differently',
        detail: `${steps === 1 ? 'One step is' : `${spellNumber(steps)} steps are`} enough. It happens ${cases > 0 ? `in ${formatInteger(cases)} of` : 'beyond'} the ${all}.`,
      };
    case 'unknown':
      return { title: 'Not beaten yet', detail: `${agreement} No endless run was found either.` };
    case 'waits':
      if (fate.induction) {
        return {
          title: `Waiting for p${fate.p} for ever`,
          detail: `Without it the others can take turns without end, and never decide. ${agreement}`,
        };
      }
      if (fate.laps) {
        return {
          title: `Still waiting for p${fate.p}`,
          detail: `Without it the others took ${formatInteger(fate.laps)} turns each, and did not decide. ${describeObstacle(fate)} ${agreement}`,
        };
      }
      return {
        title: `All wait for p${fate.p}`,
        detail: limit
          ? `Once it stops here, no order of steps lets the others decide. ${agreement}`
          : `In ${formatInteger(cases)} of the ${all}, the others cannot decide without it.`,
      };
    case 'loop':
      if (fate.induction) {
        return {
          title: 'This loop never ends',
          detail: `${LAP_TEXTS[fate.induction]} Everybody moves, and every message arrives. ${agreement}`,
        };
      }
      if (fate.laps) {
        return {
          title: `${formatInteger(fate.laps)} laps, and no decision`,
          detail: `Everybody moves, and every message arrives. ${describeObstacle(fate)} ${agreement}`,
        };
      }
      return {
        title: 'This loop never ends',
        detail: `${spellNumber(steps - fate.stem)} steps lead back to where they began. Everybody moves, every message arrives, and nobody decides.`,
      };
    case 'same':
      return {
        title: `It always decides ${fate.value}`,
        detail: 'So there is nothing to agree on, and the theorem does not speak of it.',
      };
    case 'never':
      return {
        title: 'It never decides at all',
        detail: `There is no decision in any of the ${all}.`,
      };
    case 'stuck':
      return {
        title: 'All are stuck, though nobody stopped',
        detail: `In ${formatInteger(cases)} of the ${all}, no message can lead to a decision any more.`,
      };
  }
}
