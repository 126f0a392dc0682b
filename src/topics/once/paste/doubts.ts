import { formatList } from '#core/format.ts';
import type { Choice } from '#paste/reading.ts';
import { listCuts, runCuts } from '../engine/cuts.ts';
import { getBaseLine, type Line, type Program } from '../engine/program.ts';
import { adviseProviderKey, listAssumptions, nameLine } from './advice.ts';
import { countCharges } from './calls.ts';
import {
  type Doubt,
  type HandlerText,
  NO_ANSWER,
  OVERRIDES,
  type Report,
  type Step,
} from './handler-text.ts';
import type { Settings } from './settings.ts';
import { NO_PROVIDER_KEY } from './words.ts';

/** Reports what holds for the charge under every reading of the lines in doubt. */

const MAX_QUESTIONS = 3;
const MAX_READINGS = 2000;

const sortDoubts = (doubts: readonly Doubt[]): readonly Doubt[] =>
  doubts.toSorted((a, b) => a.at - b.at);
const nameDoubts = (doubts: readonly Doubt[]): string =>
  formatList([...new Set(doubts.map(({ at, phrase }) => (phrase ? `“${phrase}”` : `line ${at}`)))]);
const precedes = (doubt: Doubt, step: Step): boolean =>
  doubt.at === step.at ? (doubt.phraseIndex ?? 0) < (step.phraseIndex ?? 0) : doubt.at < step.at!;

/** Lists the programs that the steps before a charge can be; `null` if they cannot be listed. */
function listReadings(steps: readonly Step[], doubts: readonly Doubt[]): readonly Program[] | null {
  if (doubts.some(({ options, isOpenEnded }) => !options || isOpenEnded)) return null;
  const listLines = ({ options }: Doubt): readonly (Line | null)[] =>
    options!.map((name) => OVERRIDES[name] ?? null);
  const slots = steps.flatMap((step, i) => [
    ...doubts
      .filter((doubt) => steps.findIndex((each) => precedes(doubt, each)) === i)
      .map(listLines),
    [step.line],
  ]);
  let readings: readonly Program[] = [[]];
  for (const slot of slots) {
    const longer = readings.flatMap((lines) =>
      slot.map((line) =>
        !line || (slot.length > 1 && lines.includes(line)) ? lines : [...lines, line],
      ),
    );
    readings = [...new Map(longer.map((lines) => [lines.join(), lines])).values()];
    if (readings.length > MAX_READINGS) return null;
  }
  return readings;
}

/** Tests for a second charge after a crash right behind a program's last line. */
const chargesTwice = (lines: Program): boolean =>
  runCuts([...lines, 'answer'], 'repeats', [{ after: lines.length, fault: 'x' }]).charges > 1;

function chargesOnceWithKey(steps: readonly Step[]): boolean {
  const program = steps.map(({ line }): Line => (line === 'charge' ? 'charge!' : line));
  return listCuts(program).every((cut) => runCuts(program, 'repeats', [cut]).charges <= 1);
}

function listMissing(doubts: readonly Doubt[]): readonly string[] {
  const withOptions = doubts.filter(({ options }) => options);
  const questions = doubts.map(({ options, question }) =>
    options
      ? `The meaning of ${nameDoubts(withOptions)}. Press one of the choices${withOptions[0]!.phrase ? '' : ', or end the line with a comment such as “// is: nothing”'}.`
      : question,
  );
  return [...new Set(questions)].slice(0, MAX_QUESTIONS);
}

/** Lists a choice for each doubt with options: all that are answered, and the first open ones. */
export function listChoices(
  doubts: readonly Doubt[],
  getKey: (doubt: Doubt) => string,
  settings: Settings,
): readonly Choice[] {
  const choices = sortDoubts(doubts)
    .flatMap((doubt) => {
      const [key, { question, options }] = [getKey(doubt), doubt];
      return options ? { question, key, values: options, selected: settings.get(key) ?? null } : [];
    })
    .filter(({ key }, i, all) => all.findIndex((each) => each.key === key) === i);
  const open = choices.filter(({ selected }) => !selected).slice(0, MAX_QUESTIONS);
  return choices.filter((choice) => choice.selected || open.includes(choice));
}

export function reportDoubts(steps: readonly Step[], handler: HandlerText, source: string): Report {
  const doubts = sortDoubts(handler.doubts);
  const open = { ...NO_ANSWER, missing: listMissing(doubts) };
  const index = steps.findIndex(({ line }) => getBaseLine(line) === 'charge');
  const charge = steps[index];
  if (
    !charge ||
    doubts.some(({ at, phrase, isAdditive }) => at === charge.at && !phrase && !isAdditive)
  )
    return open;
  const [place, assumed] = [nameLine(steps, 'charge'), listAssumptions(handler.assumptions)];
  const rest = `What else can go wrong depends on ${nameDoubts(doubts)}.`;
  const isCured = chargesOnceWithKey(steps);
  if (charge.line === 'charge!') {
    const chargeCount = handler.steps.filter(({ line }) => line.startsWith('charge')).length;
    if (!isCured || Math.max(chargeCount, countCharges(source)) > 1) return open;
    return {
      ...open,
      verdict: 'The charge has its key.',
      summary: `A retry of ${place} takes no more money, while the provider still knows that key. ${rest}`,
      advice: assumed,
    };
  }
  const earlier = doubts.filter((doubt) => !doubt.isAdditive && precedes(doubt, charge));
  const results = listReadings(steps.slice(0, index + 1), earlier)?.map(chargesTwice);
  const isCertain = results?.every(Boolean) ?? false;
  const finding = `If the process dies right after ${place}, the retry charges the card again`;
  const conditional =
    results?.some(Boolean) === false || earlier.length === 0
      ? `The provider takes any repeat of ${place} for a new payment. ${rest}`
      : `${finding}, unless something in ${nameDoubts(earlier)} stops it. With a key that call is safe to repeat either way.`;
  return {
    ...open,
    verdict: isCertain ? 'It can charge twice.' : 'The charge has no key.',
    summary: isCertain
      ? `${finding}, whatever ${nameDoubts(doubts)} may mean. What else goes wrong depends on that.`
      : conditional,
    advice: [
      ...(isCured && !NO_PROVIDER_KEY.test(source)
        ? [`Now: ${adviseProviderKey(source, place)}`]
        : []),
      ...assumed,
    ],
    causes: [charge.at!],
  };
}
