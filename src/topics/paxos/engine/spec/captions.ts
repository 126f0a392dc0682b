import { capitalize } from '#core/format.ts';
import { isRuleOff } from './broken-rules.ts';
import { listChosen } from './chosen.ts';
import { formatQuorum, memberName, valueName } from './names.ts';
import { NONE, type SpecAction, type SpecEvent, type SpecState } from './types.ts';

/** Returns the menu text of an action. */
export function describeAction(action: SpecAction): string {
  switch (action.type) {
    case '1a':
      return `Ask for promises in ballot ${action.ballot}`;
    case '1b':
      return `${memberName(action.acceptor)} promises ballot ${action.ballot}`;
    case '2a': {
      const { ballot, value, quorum, because } = action;
      const reason = because === NONE ? '' : `, as ${memberName(because)} reports`;
      const quorumClause = quorum === 0 ? '' : ` with ${formatQuorum(quorum)}${reason}`;
      return `Propose ${valueName(value)} in ballot ${ballot}${quorumClause}`;
    }
    case '2b':
      return `${memberName(action.acceptor)} votes for ${valueName(action.value)} in ballot ${action.ballot}`;
    case 'crash':
      return `${memberName(action.acceptor)} crashes and forgets`;
    case 'prune':
      return `${memberName(action.acceptor)} deletes its promise and its votes`;
  }
}

/** Describes an event and its reason. `state` is the state after the event. */
export function createCaption(state: SpecState, { kind, action }: SpecEvent): string {
  if (kind === 'again') return `${describeAction(action)} once more, which changes nothing.`;
  switch (action.type) {
    case '1a':
      return `Everyone is asked for a promise in ballot ${action.ballot}.`;
    case '1b':
      return describePromise(state, action.acceptor, action.ballot);
    case '2a': {
      const { ballot, value, quorum, because } = action;
      const proposed = `${capitalize(valueName(value))} is proposed in ballot ${ballot}`;
      if (quorum === 0) return `${proposed}, and nobody was asked before.`;
      if (because !== NONE)
        return `${proposed}, the value of the vote that ${memberName(because)} reports.`;
      return isRuleOff(state.board, 'ignore-votes')
        ? `${proposed}, whatever votes were reported.`
        : `${proposed}: ${formatQuorum(quorum)} promised and report no vote, so any value would do.`;
    }
    case '2b': {
      const { ballot, value } = action;
      const chosen = listChosen(state).find((c) => c.ballot === ballot && c.value === value);
      const chosenSentence = chosen
        ? ` ${capitalize(formatQuorum(chosen.quorum))} did: it is chosen.`
        : '';
      return `${describeAction(action)}.${chosenSentence}`;
    }
    case 'crash':
      return `${memberName(action.acceptor)} crashes, and starts again with neither promises nor votes in mind.`;
    case 'prune':
      return `${describeAction(action)}, now that a value is chosen.`;
  }
}

function describePromise({ messages }: SpecState, acceptor: number, ballot: number): string {
  const name = memberName(acceptor);
  const reports = messages.filter(
    (m) => m.type === '1b' && m.acceptor === acceptor && m.ballot === ballot,
  );
  const voted = reports.find((m) => m.type === '1b' && m.votedBallot !== NONE);
  const promiseClause =
    ballot === 0
      ? `${name} joins ballot 0`
      : `${name} promises to vote in no ballot below ${ballot}`;
  if (reports.length === 1 && voted?.type === '1b') {
    return `${promiseClause}, and reports its vote for ${valueName(voted.votedValue)} in ballot ${voted.votedBallot}.`;
  }
  return reports.length === 1
    ? `${promiseClause}, and reports no vote.`
    : `${promiseClause}, once more.`;
}
