import type { SlicedTask } from '../../../../lab/slices.ts';
import type { BrokenRule } from '../types.ts';
import { type Glance, glance } from './glance.ts';
import { hear } from './hearing.ts';
import { lastOf } from './log.ts';
import { NOBODY } from './members.ts';
import type { Moment, Parting, Run } from './moments.ts';
import { applyChange, message, newNode } from './node.ts';
import { NoScript } from './script.ts';
import { step } from './steps.ts';
import { readTrace, type TraceEvent } from './trace.ts';
import type { Change, Entry, Message, MessageType, Node, Options } from './types.ts';

/** As the servers were set that wrote etcd’s own trace. */
const OPTIONS: Omit<Options, 'broken'> = {
  preVote: false,
  checkQuorum: false,
  leaseReads: false,
  stepDownOnRemoval: false,
  anyMemberChange: false,
  oneByOne: false,
  maxInflight: 256,
};

const EMPTY = { type: 'EntryNormal', data: '', change: null, term: 0, index: 0 } as const;
const KINDS: Readonly<Record<string, Change['kind']>> = {
  AddNewServer: 'v',
  AddLearner: 'l',
  RemoveServer: 'r',
};

/** All that a trace says of a message; a message is known again by it. */
type Sent = Pick<
  Message,
  'type' | 'from' | 'to' | 'term' | 'logTerm' | 'index' | 'commit' | 'reject'
>;
const sentText = (sent: Sent, entries: number): string => {
  const { type, from, to, term, logTerm, index, commit, reject } = sent;
  const brings = entries > 0 ? ` Entries:${entries}` : '';
  return `${from}->${to} ${type} Term:${term} Log:${logTerm}/${index} Commit:${commit}${reject ? ' Rejected' : ''}${brings}`;
};
const textOf = (sent: Message) => sentText(sent, sent.snapshot?.index ?? sent.entries.length);

/**
 * Servers that are told what real ones have met, event by event, and answer by themselves. Whatever
 * they send, and what they are, has to be the same.
 */
class Followed {
  readonly moments: Moment[] = [];
  readonly partings: Parting[] = [];
  readonly #nodes = new Map<number, Node>();
  #glances: readonly Glance[] = [];
  /** What a server has answered, and its trace has not told yet. */
  readonly #due = new Map<number, Message[]>();
  readonly #sent = new Map<string, Message>();
  readonly #broken: BrokenRule | null;

  constructor(broken: BrokenRule | null) {
    this.#broken = broken;
  }

  follow(event: TraceEvent): void {
    const id = Number(event.nid);
    if (event.name === 'InitState') {
      const options = { ...OPTIONS, broken: this.#broken };
      const begun = newNode(id, options, { term: 0, index: 0, members: NOBODY });
      this.#nodes.set(id, begun);
      this.#look(begun);
      this.#due.set(id, []);
      return;
    }
    const node = this.#nodes.get(id);
    if (!node) throw new NoScript(`Line ${event.line}: server ${id} has not begun yet.`);
    if (event.name.startsWith('Send')) this.#send(node, event);
    else if (event.name.startsWith('Receive')) this.#receive(node, event);
    else this.#other(node, event);
  }

  #other(node: Node, event: TraceEvent): void {
    const { id } = node;
    const leads = node.role === 'StateLeader';
    switch (event.name) {
      case 'Ready':
        this.#compare(node, event);
        node.applied = node.commit;
        return;
      case 'ApplyConfChange':
        this.#settle(node, event);
        begin(node, event);
        for (const change of changesTo(node, event)) {
          applyChange(node, { changes: [change], transition: 'auto' });
        }
        this.#collect(node);
        this.#look(node);
        return;
      case 'BecomeCandidate':
        this.#tell(node, event, message('MsgHup'), `The timer of S${id} runs out, and it stands.`);
        return;
      case 'Replicate':
        // A new leader has written its empty entry already.
        if (!leads || lastOf(node.log).index !== event.log) return;
        this.#propose(node, event, EMPTY, `A client writes at S${id}.`);
        return;
      case 'ChangeConf': {
        const changes = (event.prop?.cc?.changes ?? []).map(({ nid, action }) => ({
          kind: KINDS[action] ?? 'u',
          id: Number(nid),
        }));
        const change = { changes, transition: 'auto' } as const;
        const what = changes.map((one) => `${one.kind === 'r' ? 'remove' : 'add'} S${one.id}`);
        const entry = { ...EMPTY, type: 'EntryConfChangeV2', change } as const;
        this.#propose(node, event, entry, `S${id} is asked to ${what.join(' and ')}.`);
      }
    }
  }

  #propose(node: Node, event: TraceEvent, entry: Entry, words: string): void {
    this.#compare(node, event);
    this.#tell(node, event, message('MsgProp', { entries: [entry] }), words);
  }

  /** What comes from no other server. */
  #tell(node: Node, event: TraceEvent, told: Message, words: string): void {
    this.#settle(node, event);
    step(node, told);
    this.#collect(node);
    this.#look(node);
    this.#note(event, words, null);
  }

  #send(node: Node, event: TraceEvent): void {
    const due = this.#due.get(node.id)!;
    if (event.msg?.type === 'MsgHeartbeat' && !due.some(({ type }) => type === 'MsgHeartbeat')) {
      this.#tell(node, event, message('MsgBeat'), `S${node.id} tells all others that it leads.`);
    }
    const text = messageText(event);
    const at = due.findIndex((sent) => textOf(sent) === text);
    if (at < 0) this.#part(event, [text], due.length > 0 ? due.map(textOf) : ['nothing']);
    else this.#sent.set(text, due.splice(at, 1)[0]!);
  }

  #receive(node: Node, event: TraceEvent): void {
    this.#compare(node, event);
    const text = messageText(event);
    const taken = this.#sent.get(text);
    if (!taken) {
      this.#part(event, [text], ['Nobody has sent that.']);
      return;
    }
    // Who is no member any more is not answered.
    if (taken.type.endsWith('Resp') && !node.progress[taken.from]) return;
    const { why, refused } = hear(node, taken);
    this.#collect(node);
    this.#look(node);
    if (taken.from !== taken.to) this.#note(event, why, taken, refused);
  }

  /** How it stands now, for all moments until it does something else. */
  #look(node: Node): void {
    const others = this.#glances.filter(({ id }) => id !== node.id);
    this.#glances = [...others, glance(node)].sort((a, b) => a.id - b.id);
  }

  #note({ line }: TraceEvent, words: string, taken: Message | null, refused = false): void {
    this.moments.push({ line, words, taken, refused, nodes: this.#glances, part: line });
  }

  #collect(node: Node): void {
    this.#due.get(node.id)!.push(...node.outbox, ...node.afterWrite);
    Object.assign(node, { outbox: [], afterWrite: [] });
  }

  /** Before it goes on, a server has to have sent what ours did. */
  #settle({ id }: Node, event: TraceEvent): void {
    const due = this.#due.get(id)!;
    if (due.length > 0) this.#part(event, ['nothing more is sent'], due.map(textOf));
    due.length = 0;
  }

  #compare(node: Node, event: TraceEvent): void {
    this.#settle(node, event);
    const { term, vote, commit, role, log } = node;
    const { state } = event;
    const text = (t: number, v: number | string, c: number, who: string, last: number) =>
      `${who} Term:${t} Vote:${v} Commit:${c} Log:${last}`;
    const expected = text(state.term, state.vote, state.commit, event.role, event.log);
    const found = text(term, vote, commit, role, lastOf(log).index);
    if (expected !== found) this.#part(event, [expected], [found]);
  }

  #part({ line, nid, name }: TraceEvent, expected: readonly string[], found: readonly string[]) {
    this.partings.push({ line, command: `${nid} ${name}`, expected, found });
  }
}

function messageText({ msg, line }: TraceEvent): string {
  if (!msg) throw new NoScript(`Line ${line} says that a message was sent, and not which.`);
  const { type, from, to, entries, ...rest } = msg;
  return sentText(
    { ...rest, type: type as MessageType, from: Number(from), to: Number(to) },
    entries,
  );
}

/** Servers that found a cluster begin with entries that nobody has sent them. */
function begin(node: Node, { log, state: { term, commit } }: TraceEvent): void {
  if (lastOf(node.log).index > 0 || log === 0) return;
  node.log.entries = Array.from({ length: log }, (_, i) => ({ ...EMPTY, term, index: i + 1 }));
  Object.assign(node, { term, commit, applied: commit });
}

function changesTo({ members }: Node, { prop }: TraceEvent): readonly Change[] {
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

/** A trace of real servers, compared event by event. */
export function* traceRun(source: string, broken: BrokenRule | null): SlicedTask<number, Run> {
  const followed = new Followed(broken);
  let compared = 0;
  for (const event of readTrace(source)) {
    followed.follow(event);
    compared += 1;
    yield compared;
  }
  const { moments, partings } = followed;
  return { moments, compared, partings };
}
