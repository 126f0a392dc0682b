import type { SlicedTask } from '#core/slices.ts';
import type { BrokenRule } from '../types.ts';
import { stepAndExplain } from './explain.ts';
import { getLastEntryId } from './log.ts';
import { NO_MEMBERS } from './members.ts';
import { applyChange, createMessage, newNode } from './node.ts';
import { type NodeSummary, summarizeNode } from './node-summary.ts';
import type { Mismatch, ReplayResult, RunStep } from './run-steps.ts';
import { InvalidRecording } from './script.ts';
import { step } from './steps.ts';
import { readTrace, type TraceEvent } from './trace.ts';
import type { ConfChangeSingle, Entry, Message, MessageType, Node, Options } from './types.ts';

/** Settings of the servers that recorded etcd’s example trace. */
const OPTIONS: Omit<Options, 'broken'> = {
  preVote: false,
  checkQuorum: false,
  leaseReads: false,
  stepDownOnRemoval: false,
  disableConfChangeValidation: false,
  oneEntryPerReady: false,
  maxInflight: 256,
};

const EMPTY_ENTRY = { type: 'EntryNormal', data: '', change: null, term: 0, index: 0 } as const;
const CHANGE_KINDS: Readonly<Record<string, ConfChangeSingle['kind']>> = {
  AddNewServer: 'v',
  AddLearner: 'l',
  RemoveServer: 'r',
};

/** Message fields in a trace, used to match a receipt with its send. */
type MessageHeader = Pick<
  Message,
  'type' | 'from' | 'to' | 'term' | 'logTerm' | 'index' | 'commit' | 'reject'
>;
const formatHeader = (sent: MessageHeader, entries: number): string => {
  const { type, from, to, term, logTerm, index, commit, reject } = sent;
  const entriesText = entries > 0 ? ` Entries:${entries}` : '';
  return `${from}->${to} ${type} Term:${term} Log:${logTerm}/${index} Commit:${commit}${reject ? ' Rejected' : ''}${entriesText}`;
};
const getMessageKey = (sent: Message) =>
  formatHeader(sent, sent.snapshot?.index ?? sent.entries.length);

/**
 * Feeds the inputs of a trace to simulated nodes, and records every difference in their messages
 * and states.
 */
class TraceValidator {
  readonly steps: RunStep[] = [];
  readonly mismatches: Mismatch[] = [];
  readonly #nodes = new Map<number, Node>();
  #summaries: readonly NodeSummary[] = [];
  /** Messages by sender ID that the simulation has produced and the trace has not shown yet. */
  readonly #pending = new Map<number, Message[]>();
  readonly #sent = new Map<string, Message>();
  readonly #broken: BrokenRule | null;

  constructor(broken: BrokenRule | null) {
    this.#broken = broken;
  }

  validate(event: TraceEvent): void {
    const id = Number(event.nid);
    if (event.name === 'InitState') {
      const options = { ...OPTIONS, broken: this.#broken };
      const initial = newNode(id, options, { term: 0, index: 0, members: NO_MEMBERS });
      this.#nodes.set(id, initial);
      this.#updateSummary(initial);
      this.#pending.set(id, []);
      return;
    }
    const node = this.#nodes.get(id);
    if (!node) throw new InvalidRecording(`Line ${event.line}: server ${id} has not begun yet.`);
    if (event.name.startsWith('Send')) this.#send(node, event);
    else if (event.name.startsWith('Receive')) this.#receive(node, event);
    else this.#handleLocalEvent(node, event);
  }

  #handleLocalEvent(node: Node, event: TraceEvent): void {
    const { id } = node;
    const isLeader = node.role === 'StateLeader';
    switch (event.name) {
      case 'Ready':
        this.#compare(node, event);
        node.applied = node.commit;
        return;
      case 'ApplyConfChange':
        this.#expectAllSent(node, event);
        bootstrapLog(node, event);
        for (const change of diffVoters(node, event)) {
          applyChange(node, { changes: [change], transition: 'auto' });
        }
        this.#collectMessages(node);
        this.#updateSummary(node);
        return;
      case 'BecomeCandidate':
        this.#stepLocal(
          node,
          event,
          createMessage('MsgHup'),
          `The timer of S${id} runs out, and it stands.`,
        );
        return;
      case 'Replicate':
        // A new leader has written its empty entry already.
        if (!isLeader || getLastEntryId(node.log).index !== event.log) return;
        this.#propose(node, event, EMPTY_ENTRY, `A client writes at S${id}.`);
        return;
      case 'ChangeConf': {
        const changes = (event.prop?.cc?.changes ?? []).map(({ nid, action }) => ({
          kind: CHANGE_KINDS[action] ?? 'u',
          id: Number(nid),
        }));
        const change = { changes, transition: 'auto' } as const;
        const descriptions = changes.map(
          (one) => `${one.kind === 'r' ? 'remove' : 'add'} S${one.id}`,
        );
        const entry = { ...EMPTY_ENTRY, type: 'EntryConfChangeV2', change } as const;
        this.#propose(node, event, entry, `S${id} is asked to ${descriptions.join(' and ')}.`);
      }
    }
  }

  #propose(node: Node, event: TraceEvent, entry: Entry, caption: string): void {
    this.#compare(node, event);
    this.#stepLocal(node, event, createMessage('MsgProp', { entries: [entry] }), caption);
  }

  /** Processes a local message. */
  #stepLocal(node: Node, event: TraceEvent, localMessage: Message, caption: string): void {
    this.#expectAllSent(node, event);
    step(node, localMessage);
    this.#collectMessages(node);
    this.#updateSummary(node);
    this.#recordStep(event, caption, null);
  }

  #send(node: Node, event: TraceEvent): void {
    const pending = this.#pending.get(node.id)!;
    if (
      event.msg?.type === 'MsgHeartbeat' &&
      !pending.some(({ type }) => type === 'MsgHeartbeat')
    ) {
      this.#stepLocal(
        node,
        event,
        createMessage('MsgBeat'),
        `S${node.id} tells all others that it leads.`,
      );
    }
    const text = getEventMessageKey(event);
    const at = pending.findIndex((sent) => getMessageKey(sent) === text);
    if (at < 0)
      this.#recordMismatch(
        event,
        [text],
        pending.length > 0 ? pending.map(getMessageKey) : ['nothing'],
      );
    else this.#sent.set(text, pending.splice(at, 1)[0]!);
  }

  #receive(node: Node, event: TraceEvent): void {
    this.#compare(node, event);
    const text = getEventMessageKey(event);
    const received = this.#sent.get(text);
    if (!received) {
      this.#recordMismatch(event, [text], ['Nobody has sent that.']);
      return;
    }
    // Responses from removed members are ignored.
    if (received.type.endsWith('Resp') && !node.progress[received.from]) return;
    const { explanation, isRejected } = stepAndExplain(node, received);
    this.#collectMessages(node);
    this.#updateSummary(node);
    if (received.from !== received.to) this.#recordStep(event, explanation, received, isRejected);
  }

  /** Refreshes a node’s summary, which all steps share until the node changes again. */
  #updateSummary(node: Node): void {
    const others = this.#summaries.filter(({ id }) => id !== node.id);
    this.#summaries = [...others, summarizeNode(node)].sort((a, b) => a.id - b.id);
  }

  #recordStep(
    { line }: TraceEvent,
    caption: string,
    received: Message | null,
    isRejected = false,
  ): void {
    this.steps.push({
      line,
      caption,
      received,
      isRejected,
      nodes: this.#summaries,
      commandIndex: line,
    });
  }

  #collectMessages(node: Node): void {
    this.#pending.get(node.id)!.push(...node.msgs, ...node.msgsAfterAppend);
    Object.assign(node, { msgs: [], msgsAfterAppend: [] });
  }

  /** Records a mismatch if the simulated node has sent messages that the trace lacks. */
  #expectAllSent({ id }: Node, event: TraceEvent): void {
    const pending = this.#pending.get(id)!;
    if (pending.length > 0)
      this.#recordMismatch(event, ['nothing more is sent'], pending.map(getMessageKey));
    pending.length = 0;
  }

  #compare(node: Node, event: TraceEvent): void {
    this.#expectAllSent(node, event);
    const { term, vote, commit, role, log } = node;
    const { state } = event;
    const text = (t: number, v: number | string, c: number, roleName: string, last: number) =>
      `${roleName} Term:${t} Vote:${v} Commit:${c} Log:${last}`;
    const expected = text(state.term, state.vote, state.commit, event.role, event.log);
    const found = text(term, vote, commit, role, getLastEntryId(log).index);
    if (expected !== found) this.#recordMismatch(event, [expected], [found]);
  }

  #recordMismatch(
    { line, nid, name }: TraceEvent,
    expected: readonly string[],
    found: readonly string[],
  ) {
    this.mismatches.push({ line, command: `${nid} ${name}`, expected, found });
  }
}

function getEventMessageKey({ msg, line }: TraceEvent): string {
  if (!msg) throw new InvalidRecording(`Line ${line} says that a message was sent, and not which.`);
  const { type, from, to, entries, ...rest } = msg;
  return formatHeader(
    { ...rest, type: type as MessageType, from: Number(from), to: Number(to) },
    entries,
  );
}

/** Gives a founding member its initial entries, which arrive in no message. */
function bootstrapLog(node: Node, { log, state: { term, commit } }: TraceEvent): void {
  if (getLastEntryId(node.log).index > 0 || log === 0) return;
  node.log.entries = Array.from({ length: log }, (_, i) => ({
    ...EMPTY_ENTRY,
    term,
    index: i + 1,
  }));
  Object.assign(node, { term, commit, applied: commit });
}

function diffVoters({ members }: Node, { prop }: TraceEvent): readonly ConfChangeSingle[] {
  const voters = (prop?.cc?.newconf ?? []).map(Number);
  return [
    ...voters
      .filter((id) => !members.voters.includes(id))
      .map((id) => ({ kind: 'v', id }) as const),
    ...members.voters
      .filter((id) => !voters.includes(id))
      .map((id) => ({ kind: 'r', id }) as const),
  ];
}

/**
 * Replays a trace of real servers and compares each event. Yields the number of events compared.
 */
export function* compareTrace(
  source: string,
  broken: BrokenRule | null,
): SlicedTask<number, ReplayResult> {
  const validator = new TraceValidator(broken);
  let compared = 0;
  for (const event of readTrace(source)) {
    validator.validate(event);
    compared += 1;
    yield compared;
  }
  const { steps, mismatches } = validator;
  return { steps, compared, mismatches };
}
