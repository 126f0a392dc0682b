import { isStaleMessage } from '../candidate-actions.ts';
import { getLatestConfig, listReplicas, listServers, wouldVote } from '../derived.ts';
import { raftEngine } from '../engine.ts';
import { formatServer } from '../format.ts';
import { rules } from '../rules.ts';
import type { ActionOfType, RaftAction, RaftState } from '../types.ts';
import { formatCommand, getEntryView } from './entries.ts';

/** Action button beside a server, with a short label. */
export interface Offer {
  readonly action: RaftAction;
  readonly label: string;
  /** Whether the rules allow the action; otherwise a press shows the refusal. */
  readonly isLegal: boolean;
}

/** Order of the buttons, so that one keeps its place when it becomes legal. */
const ORDER: readonly RaftAction['type'][] = [
  'timeout',
  'client-request',
  'become-leader',
  'advance-commit',
  'change-members',
  'request-vote',
  'append-entries',
  'restart',
];

/**
 * Lists the useful actions of each server; the what-if menu has the rest, such as partial appends.
 * Tempting illegal actions are included, since their refusals teach the rules.
 */
export function listOffers(state: RaftState): readonly (readonly Offer[])[] {
  const allowed = raftEngine.enabled(state);
  return state.servers.map((_, server) => {
    const own = allowed.filter((action) => action.server === server);
    return [
      ...own.filter((action) => isWorthOffering(state, action)),
      ...listIllegalOffers(state, server),
    ]
      .toSorted((a, b) => ORDER.indexOf(a.type) - ORDER.indexOf(b.type))
      .map((action) => ({
        action,
        label: formatLabel(state, action),
        isLegal: rules.isLegal(state, action),
      }));
  });
}

function isWorthOffering(state: RaftState, action: RaftAction): boolean {
  switch (action.type) {
    case 'request-vote':
    case 'append-entries':
      return !isStaleMessage(state, action);
    case 'change-members':
      // Only changes that add or remove exactly one other server get a button.
      return describeMemberChange(state, action) !== '';
    case 'commit-index':
      return false;
    default:
      return true;
  }
}

/** Lists premature elections, commits and membership changes. */
function listIllegalOffers(state: RaftState, server: number): readonly RaftAction[] {
  const { role, log, commit } = state.servers[server]!;
  const candidates: RaftAction[] = role === 'candidate' ? [{ type: 'become-leader', server }] : [];
  if (role === 'leader' && state.config.members === 'single') {
    const { voters } = getLatestConfig(state, log);
    const others = listServers(voters).filter((other) => other !== server);
    candidates.push(
      ...others.map((other) => {
        return { type: 'change-members', server, members: voters & ~(1 << other) } as const;
      }),
    );
  }
  for (let upTo = commit + 1; role === 'leader' && upTo <= log.length; upTo += 1) {
    const isHeld = listReplicas(state, server, upTo).length * 2 > state.servers.length;
    if (isHeld) candidates.push({ type: 'advance-commit', server, upTo });
  }
  return candidates.filter((action) => !rules.isLegal(state, action));
}

function formatLabel(state: RaftState, action: RaftAction): string {
  const { servers } = state;
  const formatEntry = (server: number, index: number) => {
    const { text } = getEntryView(servers[server]!.log, index, servers.length);
    return formatCommand(text);
  };
  switch (action.type) {
    case 'timeout':
      return 'time out';
    case 'request-vote':
      return `${wouldVote(state, action) ? 'vote for' : 'reject'} ${formatServer(action.from)}`;
    case 'become-leader':
      return 'become leader';
    case 'client-request':
      return 'write';
    case 'change-members':
      return describeMemberChange(state, action);
    case 'append-entries':
      return action.upTo > 0
        ? `append ${formatEntry(action.from, action.upTo)}`
        : `follow ${formatServer(action.from)}`;
    case 'advance-commit':
      return `commit ${formatEntry(action.server, action.upTo)}`;
    case 'commit-index':
      return 'learn';
    case 'crash':
    case 'restart':
      return action.type;
  }
}

/** Returns “add B” or “remove B”; empty unless exactly one server other than the leader changes. */
function describeMemberChange(
  state: RaftState,
  { server, members }: ActionOfType<'change-members'>,
): string {
  const { voters } = getLatestConfig(state, state.servers[server]!.log);
  const [other, ...more] = listServers(voters ^ members);
  if (other === undefined || more.length > 0 || other === server) return '';
  return `${(members >>> other) & 1 ? 'add' : 'remove'} ${formatServer(other)}`;
}
