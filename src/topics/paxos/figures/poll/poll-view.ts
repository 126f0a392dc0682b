import { range } from 'd3-array';
import type { FrameOf } from '#core/engine.ts';
import { memberName } from '../../engine/game/names.ts';
import {
  countVotes,
  getMajorityValue,
  listViableValues,
  type PollState,
  type pollEngine,
} from '../../engine/majority-vote/poll.ts';
import { getMajoritySize } from '../../engine/spec/model-config.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { GridView } from '../grid/grid-view.ts';

interface Tally {
  readonly value: number;
  readonly count: number;
  readonly needed: number;
  readonly outcome: 'chosen' | 'possible' | 'impossible';
}

export function createPollView({ state, events }: FrameOf<typeof pollEngine>): GridView {
  const chosen = getMajorityValue(state);
  return {
    columns: [{ ballot: 0, title: ['One ballot'], subtitle: ['each acceptor picks a value'] }],
    rows: state.votes.map((vote, member) => ({
      member,
      name: memberName(member),
      note: '',
      isCrashed: false,
      promisedBallot: null,
      cells: [
        {
          member,
          ballot: 0,
          votes: vote === NONE ? [] : [vote],
          isClosed: false,
          isChosen: vote !== NONE && vote === chosen,
          isChanged: events[0]?.member === member,
        },
      ],
    })),
    focusedBallot: null,
    hasDisagreement: false,
  };
}

export function listTallies(state: PollState): readonly Tally[] {
  const chosen = getMajorityValue(state);
  const viable = listViableValues(state);
  return range(state.values).map((value) => ({
    value,
    count: countVotes(state, value),
    needed: getMajoritySize(state.members),
    outcome: value === chosen ? 'chosen' : viable.includes(value) ? 'possible' : 'impossible',
  }));
}
