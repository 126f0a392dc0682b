import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { hear } from './hearing.ts';
import { NOBODY } from './members.ts';
import { message, newNode } from './node.ts';
import { handleReady, hasWork } from './ready.ts';
import { step } from './steps.ts';
import type { Message, Node, Options } from './types.ts';

/** Three servers by etcd’s rules, and a cable to each that can be pulled. */
export const wandererShape = v.strictObject({ preVote: v.boolean() });
export type WandererConfig = Readonly<v.InferOutput<typeof wandererShape>>;

export interface WandererState {
  readonly config: WandererConfig;
  readonly nodes: readonly Node[];
  /** On their way. */
  readonly messages: readonly Message[];
  /** Who has no cable. */
  readonly out: readonly number[];
  readonly told: string;
  /** The last that arrived, or was lost at a cable that is out. */
  readonly last: { readonly message: Message; readonly lost: boolean } | null;
}

/** What a step does to the number of leaders. */
interface WandererEvent {
  readonly kind: 'leads' | 'falls' | 'other';
}

const { row, engine } = createEngineTables<WandererConfig, WandererState, WandererEvent>();

const IDS = [1, 2, 3];
const server = { server: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(3)) };
const eachServer = () => IDS.map((id) => ({ server: id }));
const ENTRY = { type: 'EntryNormal', data: 'x', change: null, term: 0, index: 0 } as const;

/** Mutable copy of the cluster during one step. */
interface ClusterDraft {
  readonly nodes: Node[];
  messages: Message[];
  out: readonly number[];
  lost: Message | null;
}

/** All write what they have to, and send it; what meets a cable that is out is lost. */
function work(draft: ClusterDraft): void {
  for (const node of draft.nodes) {
    while (hasWork(node)) {
      for (const sent of handleReady(node).messages) {
        if (draft.out.includes(sent.from) || draft.out.includes(sent.to)) draft.lost = sent;
        else draft.messages.push(sent);
      }
    }
  }
}

function settle(draft: ClusterDraft): void {
  work(draft);
  for (let sent = draft.messages.shift(); sent; sent = draft.messages.shift()) {
    step(draft.nodes[sent.to - 1]!, sent);
    work(draft);
  }
}

function begin(config: WandererConfig): WandererState {
  const options: Options = {
    ...{ preVote: config.preVote, checkQuorum: false, leaseReads: false, broken: null },
    ...{ stepDownOnRemoval: false, anyMemberChange: false, oneByOne: false, maxInflight: 256 },
  };
  const members = { ...NOBODY, voters: IDS };
  const nodes = IDS.map((id) => newNode(id, options, { term: 0, index: 0, members }));
  const draft: ClusterDraft = { nodes, out: [], messages: [], lost: null };
  step(nodes[0]!, message('MsgHup'));
  settle(draft);
  const told = 'S1 leads, and S2 and S3 follow it.';
  return { config, nodes, messages: [], out: [], told, last: null };
}

export const leads = ({ role }: Node): boolean => role === 'StateLeader';
const reachableLeader = ({ nodes, out }: Pick<WandererState, 'nodes' | 'out'>): Node | undefined =>
  nodes.find((node) => leads(node) && !out.includes(node.id));
const leadersIn = (nodes: readonly Node[]): number => nodes.filter(leads).length;

const draftOf = ({ nodes, messages, out }: WandererState): ClusterDraft => ({
  nodes: structuredClone(nodes) as Node[],
  messages: [...messages],
  out,
  lost: null,
});

function finish(
  { config, nodes }: WandererState,
  { lost, ...cluster }: ClusterDraft,
  told: string,
  arrived: Message | null = null,
): Step<WandererState, WandererEvent> {
  const message = lost ?? arrived;
  const more = leadersIn(cluster.nodes) - leadersIn(nodes);
  return {
    state: { config, ...cluster, told, last: message && { message, lost: lost !== null } },
    events: [{ kind: more > 0 ? 'leads' : more < 0 ? 'falls' : 'other' }],
  };
}

export const wandererEngine = engine({
  init: begin,
  actions: {
    /** The oldest message arrives. */
    next: {
      refusal: ({ messages }) => (messages.length > 0 ? null : 'No message is on its way.'),
      label: () => 'A message arrives',
      apply(state) {
        const draft = draftOf(state);
        const arrived = draft.messages.shift()!;
        const { why } = hear(draft.nodes[arrived.to - 1]!, arrived);
        work(draft);
        return finish(state, draft, why, arrived);
      },
    },
    /** A client writes, and all who can be reached take it. */
    write: {
      refusal(state) {
        if (state.messages.length > 0) return 'Messages are on their way.';
        return reachableLeader(state) ? null : 'Nobody leads.';
      },
      label: () => 'Write',
      apply(state) {
        const draft = draftOf(state);
        const leader = reachableLeader(draft)!;
        step(leader, message('MsgProp', { entries: [ENTRY] }));
        settle(draft);
        draft.lost = null;
        const told = `A client writes at S${leader.id}, and all that have a cable take it.`;
        return finish(state, draft, told);
      },
    },
    /** Pulls a cable, or plugs it in again. */
    cable: row(server, {
      candidates: eachServer,
      label: ({ out }, { server: id }) =>
        `${out.includes(id) ? 'Plug in' : 'Pull'} the cable of S${id}`,
      apply(state, { server: id }) {
        const draft = draftOf(state);
        const plugged = state.out.includes(id);
        const out = plugged ? state.out.filter((one) => one !== id) : [...state.out, id];
        draft.out = out;
        draft.messages = draft.messages.filter(
          ({ from, to }) => !out.includes(from) && !out.includes(to),
        );
        const told = plugged
          ? `S${id} is back. It is in term ${draft.nodes[id - 1]!.term}.`
          : `The cable of S${id} is out. It hears nobody, and nobody hears it.`;
        return finish(state, draft, told);
      },
    }),
    /** The election timeout of a server elapses. */
    timeout: row(server, {
      candidates: eachServer,
      refusal: ({ nodes }, { server: id }) =>
        leads(nodes[id - 1]!) ? `S${id} leads, and waits for nobody.` : null,
      label: (_, { server: id }) => `The timer of S${id} runs out`,
      apply(state, { server: id }) {
        const draft = draftOf(state);
        const node = draft.nodes[id - 1]!;
        step(node, message('MsgHup'));
        work(draft);
        const lost = draft.lost ? ', and nobody hears that' : '';
        const told = state.config.preVote
          ? `It asks whether anybody would vote for it${lost}. It stays in term ${node.term}.`
          : `It wants to lead term ${node.term}${lost}.`;
        return finish(state, draft, `The timer of S${id} runs out. ${told}`);
      },
    }),
  },
  events: {
    leads: { mark: ['a new leader', 'accent'] },
    falls: { mark: ['the leader steps down', 'danger'] },
  },
  stepSizes: { move: 'Move' },
  caption: ({ told }) => told,
});

export type WandererAction = ActionOf<typeof wandererEngine.actions>;
