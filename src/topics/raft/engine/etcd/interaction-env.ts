import type { BrokenRule } from '../types.ts';
import { type ExplainedStep, stepAndExplain } from './explain.ts';
import { formatEntry, formatMessage, formatProgress } from './format.ts';
import { NO_MEMBERS } from './members.ts';
import { createMessage, newNode } from './node.ts';
import { type NodeSummary, summarizeNode } from './node-summary.ts';
import { handleReady, hasReady, tick } from './ready.ts';
import { type Directive, InvalidRecording, readChanges } from './script.ts';
import { step } from './steps.ts';
import { type ConfChangeTest, newConfChangeTest, TABLE_HANDLERS } from './tables.ts';
import type { Message, MessageType, Node, Options, Snapshot } from './types.ts';

/** Nodes and in-flight messages of a scripted run, as in etcd’s `rafttest`. */
export interface InteractionEnv {
  readonly nodes: Node[];
  messages: Message[];
  /** Messages delivered during the last command, each with all nodes after it. */
  deliveries: (ExplainedStep & { readonly nodes: readonly NodeSummary[] })[];
  /** Whether the log level is “none”, which prints errors only. */
  quiet: boolean;
  readonly confChangeTest: ConfChangeTest;
  /** Rule that is disabled on all nodes. */
  readonly broken: BrokenRule | null;
}

export const createEnv = (broken: BrokenRule | null): InteractionEnv => ({
  nodes: [],
  messages: [],
  deliveries: [],
  quiet: false,
  confChangeTest: newConfChangeTest(),
  broken,
});

const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`);

export function getNode({ nodes }: InteractionEnv, arg: string | undefined): Node {
  const node = nodes[Number(arg) - 1];
  if (node) return node;
  throw new InvalidRecording(`There is no node ${arg}; there are ${nodes.length}.`);
}

type Handler = (env: InteractionEnv, directive: Directive) => readonly string[];

const HANDLERS: Readonly<Record<string, Handler>> = {
  ...TABLE_HANDLERS,
  'add-nodes': addNodes,
  'log-level': (env, { args }) => {
    env.quiet = args[0]?.toLowerCase() === 'none';
    return [];
  },
  campaign: (env, { args }) => stepLocal(env, args[0], createMessage('MsgHup')),
  'forget-leader': (env, { args }) => stepLocal(env, args[0], createMessage('MsgForgetLeader')),
  'report-unreachable': (env, { args }) =>
    stepLocal(env, args[0], createMessage('MsgUnreachable', { from: Number(args[1]) })),
  'transfer-leadership': (env, { options }) =>
    stepLocal(
      env,
      options.from?.[0],
      createMessage('MsgTransferLeader', { from: Number(options.to?.[0]) }),
    ),
  propose: (env, { args }) => {
    const entry = {
      type: 'EntryNormal',
      data: args[1] ?? '',
      change: null,
      term: 0,
      index: 0,
    } as const;
    return stepLocal(env, args[0], createMessage('MsgProp', { entries: [entry] }));
  },
  'propose-conf-change': proposeChange,
  'tick-heartbeat': (env, { args }) => tickNode(env, args[0], 1),
  'tick-election': (env, { args }) => tickNode(env, args[0], 3),
  'set-randomized-election-timeout': (env, { args, options }) => {
    getNode(env, args[0]).electionTimeout = Number(options.timeout?.[0]);
    return [];
  },
  'process-ready': (env, { args }) =>
    args.length === 1
      ? processReady(env, getNode(env, args[0]))
      : args.flatMap((arg) => processReadyWithTitle(env, getNode(env, arg))),
  'deliver-msgs': deliverMessages,
  stabilize,
  status: (env, { args }) => {
    const { progress, options } = getNode(env, args[0]);
    return formatProgress(progress, options);
  },
  'raft-state': ({ nodes }) => nodes.map(formatState),
  'raft-log': (env, { args }) => formatLog(getNode(env, args[0])),
  compact: (env, { args }) => {
    const node = getNode(env, args[0]);
    compact(node, Number(args[1]));
    return formatLog(node);
  },
  'send-snapshot': (env, { args }) => {
    const { id: from, term, appliedSnapshot: snapshot } = getNode(env, args[0]);
    const sent = createMessage('MsgSnap', { from, to: Number(args[1]), term, snapshot });
    env.messages.push(sent);
    return formatMessage(sent);
  },
};

/**
 * Runs one command on a copy of the environment, and returns the lines that etcd’s test would
 * print.
 */
export function runDirective(
  before: InteractionEnv,
  directive: Directive,
): { readonly env: InteractionEnv; readonly lines: readonly string[] } {
  const handler = HANDLERS[directive.command];
  if (!handler)
    throw new InvalidRecording(
      `Line ${directive.line}: there is no command ${directive.command} here.`,
    );
  const env = structuredClone({ ...before, deliveries: [] });
  const lines = handler(env, directive);
  const printed = env.quiet ? lines.filter((line) => line === DROPPED) : lines;
  return { env, lines: printed.length > 0 ? printed : ['ok'] };
}

const DROPPED = 'raft proposal dropped';

function stepLocal(
  env: InteractionEnv,
  id: string | undefined,
  received: Message,
): readonly string[] {
  const node = getNode(env, id);
  const error = step(node, { ...received, from: received.from || node.id });
  return error === null ? [] : [error];
}

function tickNode(env: InteractionEnv, id: string | undefined, count: number): readonly string[] {
  for (let i = 0; i < count; i += 1) tick(getNode(env, id));
  return [];
}

function addNodes(env: InteractionEnv, { args, options }: Directive): readonly string[] {
  const numbers = (key: string) => (options[key] ?? []).map(Number);
  const is = (key: string, value = 'true') => options[key]?.[0] === value;
  const settings: Options = {
    preVote: is('prevote'),
    checkQuorum: is('checkquorum'),
    leaseReads: is('read-only', 'lease-based'),
    stepDownOnRemoval: is('step-down-on-removal'),
    disableConfChangeValidation: is('disable-conf-change-validation'),
    oneEntryPerReady: options['max-committed-size-per-ready'] !== undefined,
    maxInflight: numbers('inflight')[0] ?? 2 ** 31 - 1,
    broken: env.broken,
  };
  if (is('async-storage-writes')) {
    throw new InvalidRecording('Asynchronous storage writes are not supported.');
  }
  const members = { ...NO_MEMBERS, voters: numbers('voters'), learners: numbers('learners') };
  const index = numbers('index')[0] ?? 0;
  const snapshot: Snapshot = { term: index > 0 ? 1 : 0, index, members };
  for (let i = 0; i < Number(args[0]); i += 1) {
    env.nodes.push(newNode(env.nodes.length + 1, settings, snapshot));
  }
  return [];
}

function proposeChange(
  env: InteractionEnv,
  { args, options, input }: Directive,
): readonly string[] {
  const changes = readChanges(input.join(' '));
  const transition = (options.transition?.[0] ?? 'auto') as 'auto' | 'implicit' | 'explicit';
  const type = options.v1?.[0] === 'true' ? 'EntryConfChange' : 'EntryConfChangeV2';
  const entry = { type, data: '', change: { changes, transition }, term: 0, index: 0 } as const;
  return stepLocal(env, args[0], createMessage('MsgProp', { entries: [entry] }));
}

function processReady(env: InteractionEnv, node: Node): readonly string[] {
  const { lines, messages } = handleReady(node);
  env.messages.push(...messages);
  return lines;
}

const processReadyWithTitle = (env: InteractionEnv, node: Node) => [
  `> ${node.id} handling Ready`,
  ...indented(processReady(env, node)),
];

function deliverMessages(env: InteractionEnv, { args, options }: Directive): readonly string[] {
  const type = options.type?.[0] as MessageType | undefined;
  const lines = [
    ...args.flatMap((id) => deliver(env, Number(id), type)),
    ...(options.drop ?? []).flatMap((id) =>
      dequeueMessages(env, Number(id), type).flatMap((dropped) => {
        const [first, ...rest] = formatMessage(dropped);
        return [`dropped: ${first}`, ...rest];
      }),
    ),
  ];
  return lines.length > 0 ? lines : ['no messages'];
}

function dequeueMessages(env: InteractionEnv, to: number, type?: MessageType): readonly Message[] {
  const wanted = (sent: Message) => sent.to === to && (type === undefined || sent.type === type);
  const received = env.messages.filter(wanted);
  env.messages = env.messages.filter((sent) => !wanted(sent));
  return received;
}

const RESPONSE_TYPES: readonly MessageType[] = [
  'MsgAppResp',
  'MsgVoteResp',
  'MsgPreVoteResp',
  'MsgHeartbeatResp',
  'MsgUnreachable',
];

function deliver(env: InteractionEnv, to: number, type?: MessageType): readonly string[] {
  return dequeueMessages(env, to, type).flatMap((received) => {
    const node = getNode(env, String(to));
    const isUnknownPeer = RESPONSE_TYPES.includes(received.type) && !node.progress[received.from];
    if (isUnknownPeer) return [...formatMessage(received), 'raft: cannot step as peer not found'];
    const delivery = stepAndExplain(node, received);
    const { error } = delivery;
    env.deliveries.push({ ...delivery, nodes: env.nodes.map(summarizeNode) });
    return [...formatMessage(received), ...(error === null ? [] : [error])];
  });
}

/** Alternates between processing Readys and delivering messages until neither is left. */
function stabilize(env: InteractionEnv, { args, options }: Directive): readonly string[] {
  const nodes = args.length > 0 ? args.map((arg) => getNode(env, arg)) : env.nodes;
  const lines: string[] = [];
  for (let before = -1; before < lines.length;) {
    before = lines.length;
    for (const node of nodes) if (hasReady(node)) lines.push(...processReadyWithTitle(env, node));
    for (const { id } of nodes) {
      const delivery = deliver(env, id);
      if (delivery.length > 0) lines.push(`> ${id} receiving messages`, ...indented(delivery));
    }
  }
  return options['log-level']?.[0] === 'none' ? [] : lines;
}

function formatState({ id, role, term, lead, members }: Node): string {
  const votes = members.voters.includes(id) || members.outgoing.includes(id);
  return `${id}: ${role} (${votes ? 'Voter' : 'Non-Voter'}) Term:${term} Lead:${lead}`;
}

function formatLog({ storage }: Node): readonly string[] {
  const { base, entries } = storage;
  return entries.length > 0
    ? entries.map(formatEntry)
    : [`log is empty: first index=${base.index + 1}, last index=${base.index}`];
}

/** Discards the entries up to an index. */
function compact(node: Node, index: number): void {
  const count = index - node.log.base.index;
  const { term } = node.log.entries[count - 1]!;
  node.log = { base: { term, index }, entries: node.log.entries.slice(count) };
  node.storage = { ...node.log };
}
