import { capitalize, formatInteger } from '#core/format.ts';
import { listChosen } from '../spec/chosen.ts';
import { listMembers } from '../spec/model-config.ts';
import { memberName, valueName } from '../spec/names.ts';
import { BALLOT, LEADER } from './position.ts';
import type { LeaderEvent, LeaderState } from './types.ts';

export const INITIAL_CAPTION =
  'Two have answered you. With you that is a majority. Which colour do you propose?';

/** The reader is R3. */
const formatMember = (member: number) => (member === LEADER ? 'you' : memberName(member));

export function createCaption(state: LeaderState, [event]: readonly LeaderEvent[]): string {
  const value = state.triedValues.at(-1);
  if (!event || event.kind === 'set-up' || value === undefined) return INITIAL_CAPTION;
  const winners = listChosen(state.spec);
  if (event.kind === 'vote') {
    const votes = `${capitalize(formatMember(event.member))} ${event.member === LEADER ? 'vote' : 'votes'} ${valueName(value)}.`;
    return winners.length > 1
      ? `${votes} Now ${valueName(winners[0]!.value)} and ${valueName(value)} have both won, and the data are lost. Try another colour.`
      : votes;
  }
  if (winners.some(({ ballot }) => ballot === BALLOT)) {
    const isReported = state.position.some(([, , voted]) => voted === value);
    const reason = isReported ? 'the latest vote you know of' : 'your free choice';
    return `${capitalize(valueName(value))}: ${reason}. On all ${formatInteger(state.historyCount)} boards that fit, nobody can break it.`;
  }
  const [{ ballot, value: chosenValue, quorum }] = winners as [(typeof winners)[0]];
  const responders = state.position.map(([member]) => member);
  const [visibleVoters, hiddenVoters] = [true, false].map((isVisible) =>
    listMembers(quorum)
      .filter((member) => responders.includes(member) === isVisible)
      .map(formatMember)
      .join(' and '),
  );
  return `The fog lifts. ${hiddenVoters} had voted ${valueName(chosenValue)} in ballot ${ballot} too. With ${visibleVoters} that is a majority: ${valueName(chosenValue)} has won already.`;
}
