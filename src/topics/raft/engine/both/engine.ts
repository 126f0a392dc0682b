import { defineEngine } from '../../../../lab/engine.ts';
import { checkAgreement } from '../../../paxos/engine/spec/invariants.ts';
import { listProposals } from '../../../paxos/engine/spec/messages.ts';
import { createModelConfig } from '../../../paxos/engine/spec/model-config.ts';
import { createInitialState } from '../../../paxos/engine/spec/rules.ts';
import { board } from '../boards.ts';
import { candidacyOf } from '../derived.ts';
import { raftEngine } from '../engine.ts';
import { INVARIANTS } from '../invariants.ts';
import { serverName } from '../names.ts';
import { firstState } from '../start.ts';
import { playPaxos, playRaft } from './sides.ts';
import {
  type BothAction,
  type BothConfig,
  type BothEvent,
  type BothState,
  bothActions,
} from './types.ts';
import { captionOf, describeAction } from './words.ts';

/**
 * One run under two sets of rules. Each board is played by its topic's own engine, and an action is
 * what corresponds on both: a vote for a candidate is a promise, a copy taken is a vote for a value.
 * An action is legal where it does something on one of the boards.
 */
export const bothEngine = defineEngine<BothConfig, BothState, BothAction, BothEvent>({
  actions: bothActions,
  init: (config) => {
    const { servers, terms } = config;
    return {
      config,
      raft: firstState({ ...board([terms, 3, 9]), servers }),
      paxos: createInitialState(
        createModelConfig({ acceptors: servers, values: servers, ballots: terms }),
      ),
      crashed: 0,
    };
  },
  enabled: (state) => [...menu(state)].filter((action) => refusal(state, action) === null),
  refusalReason: refusal,
  step(state, action) {
    const [raft, paxos] = [playRaft(state, action), playPaxos(state, action)];
    const crashed = action.type === 'crash' ? state.crashed | (1 << action.server) : state.crashed;
    return {
      state: { ...state, raft: raft.state, paxos: paxos.state, crashed },
      events: [{ kind: action.type, action, raft: raft.done, paxos: paxos.done }],
    };
  },
  caption: captionOf,
  describe: describeAction,
  invariants: {
    raft: ({ raft }) => INVARIANTS.doomed(raft) ?? INVARIANTS['two-truths'](raft),
    paxos: ({ paxos }) => checkAgreement(paxos),
  },
  markKinds: [
    { id: 'take', label: 'copy', tone: 'soft' },
    { id: 'answer', label: 'answer', tone: 'active' },
    { id: 'stand', label: 'stand', tone: 'ink' },
    { id: 'lead', label: 'lead', tone: 'accent' },
    { id: 'crash', label: 'crash', tone: 'danger' },
  ],
  markKind: ([event]) => event?.kind ?? null,
  stepSizes: [
    { id: 'move', label: 'Move' },
    { id: 'turn', label: 'Turn' },
  ],
  stepSize: ([event]) => (event?.kind === 'lead' ? 1 : 0),
});

function refusal(state: BothState, action: BothAction): string | null {
  const { raft, config, crashed } = state;
  const { server } = action;
  const isThere = (number: number) => number < config.servers;
  const named = 'from' in action ? [server, action.from] : [server];
  if (
    !named.every(isThere) ||
    ('term' in action && (action.term < 1 || action.term > config.terms))
  )
    return 'There is no such server or term.';
  const name = serverName(server);
  if ((crashed >>> server) & 1) return `${name} has crashed.`;
  if (action.type === 'crash') return null;
  if (action.type === 'stand') {
    const next = raft.servers[server]!.term;
    const taken = raft.candidacies[next]?.some(({ asked }) => asked);
    if (!taken) return raftEngine.refusalReason(raft, { type: 'timeout', server });
    return `Somebody stands for term ${next + 1} already, and a ballot of Paxos has one leader. ${name} has to hear of it first.`;
  }
  if ('from' in action && !isSent(state, action)) {
    return `${serverName(action.from)} has sent nothing to take in term ${action.term}.`;
  }
  const does = playRaft(state, action).done.length + playPaxos(state, action).done.length > 0;
  return does ? null : `That changes nothing for ${name}, in Raft or in Paxos.`;
}

type Taken = Extract<BothAction, { readonly from: number }>;

/** Whoever leads in Raft has proposed in Paxos, and sometimes somebody has who does not lead in Raft. */
function isSent({ raft, paxos }: BothState, { type, term, from }: Taken): boolean {
  const { asked } = candidacyOf(raft, term, from);
  return (
    asked !== null && (type === 'answer' || listProposals(paxos.messages, term - 1).length > 0)
  );
}

function* menu({ config }: BothState): Generator<BothAction> {
  for (let server = 0; server < config.servers; server += 1) {
    for (const type of ['lead', 'stand', 'crash'] as const) yield { type, server };
    for (let term = 1; term <= config.terms; term += 1) {
      for (let from = 0; from < config.servers; from += 1) {
        if (from === server) continue;
        yield { type: 'answer', server, term, from };
        yield { type: 'take', server, term, from };
      }
    }
  }
}
