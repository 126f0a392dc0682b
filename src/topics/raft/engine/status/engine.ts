import * as v from 'valibot';
import { type ActionOf, actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import type { Finding } from './finding.ts';
import { findingsIn } from './findings.ts';
import type { ClusterConfig, Member } from './members.ts';

/** A cluster, and how many of the things that it shows have been said. */
export interface ClusterState {
  readonly members: readonly Member[];
  readonly findings: readonly Finding[];
  readonly said: number;
}

const actions = v.variant('type', [actionSchema('next')]);
type ClusterAction = ActionOf<typeof actions>;

export const findingOf = ({ findings, said }: ClusterState): Finding | null =>
  findings[said - 1] ?? null;

/** Says one thing after the other, the worst first. */
export const clusterEngine = defineEngine<
  ClusterConfig,
  ClusterState,
  ClusterAction,
  { readonly kind: Finding['tone'] }
>({
  actions,
  init: (config) => ({ members: config.members, findings: findingsIn(config), said: 0 }),
  enabled: ({ findings, said }) => (said < findings.length ? [{ type: 'next' }] : []),
  refusalReason: ({ findings, said }) =>
    said < findings.length ? null : 'That is all that it says.',
  step(state) {
    const next = { ...state, said: state.said + 1 };
    return { state: next, events: [{ kind: findingOf(next)!.tone }] };
  },
  caption: (state) => {
    const { members } = state;
    const answered = members.filter((member) => member.answered).length;
    return (
      findingOf(state)?.says ??
      `${members.length} ${members.length === 1 ? 'member was' : 'members were'} asked, and ${answered === members.length ? 'all' : answered} answered.`
    );
  },
  describe: () => 'Go on',
  invariants: {},
  markKinds: [{ id: 'bad', label: 'needs somebody', tone: 'danger' }],
  markKind: ([event]) => (event?.kind === 'bad' ? 'bad' : null),
  isLinear: true,
  stepSizes: [{ id: 'finding', label: 'Finding' }],
  stepSize: () => 0,
});
