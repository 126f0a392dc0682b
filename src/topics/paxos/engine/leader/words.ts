import { formatInteger } from '../../../../lab/format.ts';
import { membersOf } from '../spec/board.ts';
import { chosenAt } from '../spec/chosen.ts';
import { capital, memberName, valueName } from '../spec/words.ts';
import { BALLOT, LEADER } from './position.ts';
import type { LeaderEvent, LeaderState } from './types.ts';

export const QUESTION =
  'Two have answered you. With you that is a majority. Which colour do you propose?';

/** The reader is R3. */
const nameOf = (member: number) => (member === LEADER ? 'you' : memberName(member));

export function captionOf(state: LeaderState, [event]: readonly LeaderEvent[]): string {
  const value = state.tried.at(-1);
  if (!event || event.kind === 'set-up' || value === undefined) return QUESTION;
  const winners = chosenAt(state.spec);
  if (event.kind === 'vote') {
    const votes = `${capital(nameOf(event.member))} ${event.member === LEADER ? 'vote' : 'votes'} ${valueName(value)}.`;
    return winners.length > 1
      ? `${votes} Now ${valueName(winners[0]!.value)} and ${valueName(value)} have both won, and the data are lost. Try another colour.`
      : votes;
  }
  if (winners.some(({ ballot }) => ballot === BALLOT)) {
    return `The engine has tried all ${formatInteger(state.boards)} boards that fit: nobody can break it.`;
  }
  const [{ ballot, value: old, quorum }] = winners as [(typeof winners)[0]];
  const known = state.position.map(([member]) => member);
  const [seen, unseen] = [true, false].map((is) =>
    membersOf(quorum)
      .filter((member) => known.includes(member) === is)
      .map(nameOf)
      .join(' and '),
  );
  return `The fog lifts. ${unseen} had voted ${valueName(old)} in ballot ${ballot} too. With ${seen} that is a majority: ${valueName(old)} has won already.`;
}
