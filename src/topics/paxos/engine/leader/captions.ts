import { capitalize, formatInteger } from '#core/format.ts';
import { listChosen } from '../spec/chosen.ts';
import { listMembers } from '../spec/model-config.ts';
import { memberName, valueName } from '../spec/names.ts';
import { BALLOT, LEADER } from './position.ts';
import type { LeaderEvent, LeaderState } from './types.ts';

export const INITIAL_CAPTION =
  'Two promises and your own make a quorum. Which value do you propose?';

/** The reader is R3. */
const formatMember = (member: number) => (member === LEADER ? 'you' : memberName(member));

export function createCaption(state: LeaderState, [event]: readonly LeaderEvent[]): string {
  const value = state.triedValues.at(-1);
  if (!event || event.kind === 'set-up' || value === undefined) return INITIAL_CAPTION;
  const winners = listChosen(state.spec);
  if (event.kind === 'vote') {
    const votes = `${capitalize(formatMember(event.member))} ${event.member === LEADER ? 'accept' : 'accepts'} ${valueName(value)} in ballot ${BALLOT}.`;
    return winners.length > 1
      ? `${votes} Now ${valueName(winners[0]!.value)} and ${valueName(value)} are both chosen. Try a different value.`
      : votes;
  }
  if (winners.some(({ ballot }) => ballot === BALLOT)) {
    const isReported = state.position.some(([, , voted]) => voted === value);
    const reason = isReported ? 'has the highest reported ballot' : 'is your free choice';
    return `${capitalize(valueName(value))} ${reason}. It is safe in all ${formatInteger(state.historyCount)} histories that match the promises.`;
  }
  const [{ ballot, value: chosenValue, quorum }] = winners as [(typeof winners)[0]];
  const responders = state.position.map(([member]) => member);
  const [visibleVoters, hiddenVoters] = [true, false].map((isVisible) =>
    listMembers(quorum)
      .filter((member) => responders.includes(member) === isVisible)
      .map(formatMember)
      .join(' and '),
  );
  return `${hiddenVoters} had also accepted ${valueName(chosenValue)} in ballot ${ballot}. With ${visibleVoters}, that quorum had already chosen ${valueName(chosenValue)}.`;
}
