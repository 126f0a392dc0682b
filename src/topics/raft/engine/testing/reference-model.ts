/**
 * Server of an independent reference model: servers and a growing set of messages, written from the
 * rules. Only the definition of the counts is shared with the engine.
 */
interface Node {
  term: number;
  role: 'F' | 'C' | 'L';
  vote: string;
  /** Entries as `term.writer`. */
  log: string[];
  commit: number;
}

interface ModelState {
  nodes: Record<string, Node>;
  /**
   * Messages as text: `ask 1 A 0.0` (RequestVote), `yes 1 A B` (vote), `log 1 A 1.A 1.A` (append),
   * `ack 1 A B 2`, `sure 1 A 2` (commit index).
   */
  messages: string[];
}

export interface ModelBounds {
  readonly terms: number;
  /** Maximum log length. */
  readonly places: number;
  readonly requests: number;
  readonly restarts: boolean;
}

const NAMES = ['A', 'B', 'C'];
const termAt = (log: readonly string[], index: number) =>
  Number(log[index - 1]?.split('.')[0] ?? 0);

/** Distinct states, those generated, and levels, of a search of three servers. */
export function countStates(size: ModelBounds): readonly [number, number, number] {
  const first: ModelState = { nodes: {}, messages: [] };
  for (const name of NAMES)
    first.nodes[name] = { term: 0, role: 'F', vote: '', log: [], commit: 0 };
  const seen = new Set([JSON.stringify(first)]);
  let [generated, levels] = [1, 0];
  for (let level = [...seen]; level.length > 0; levels += 1) {
    const next: string[] = [];
    for (const text of level) {
      for (const after of listSuccessors(text, size)) {
        generated += 1;
        if (seen.has(after)) continue;
        seen.add(after);
        next.push(after);
      }
    }
    level = next;
  }
  return [seen.size, generated, levels];
}

function listSuccessors(text: string, size: ModelBounds): string[] {
  const successors: string[] = [];
  const attempt = (change: (state: ModelState, send: (...parts: unknown[]) => void) => unknown) => {
    const state: ModelState = JSON.parse(text);
    const messages = new Set(state.messages);
    if (change(state, (...parts) => messages.add(parts.join(' '))) === false) return;
    state.messages = latestAcks([...messages]).sort();
    const after = JSON.stringify(state);
    if (after !== text) successors.push(after);
  };
  const { messages, nodes } = JSON.parse(text) as ModelState;
  const written = new Set(messages.filter((m) => m.startsWith('log')).flatMap(ownEntries)).size;
  for (const name of NAMES) {
    attempt(({ nodes }, send) => campaign(nodes[name]!, name, size, send));
    attempt(({ nodes }, send) => becomeLeader(nodes[name]!, name, messages, send));
    if (written < size.requests)
      attempt(({ nodes }, send) => appendRequest(nodes[name]!, name, size, send));
    for (let index = 1; index <= size.places; index += 1) {
      attempt(({ nodes }, send) => advanceCommit(nodes[name]!, name, index, messages, send));
    }
    if (size.restarts && nodes[name]!.role !== 'F')
      attempt(({ nodes }) => Object.assign(nodes[name]!, { role: 'F' }));
    for (const message of messages) {
      attempt(({ nodes }, send) => receive(nodes[name]!, name, message, messages, send));
    }
  }
  return successors;
}

type Send = (...parts: unknown[]) => void;

/**
 * Lists the entries that a `log` message’s sender wrote in that term, each identified by its
 * position.
 */
function ownEntries(message: string): string[] {
  const [, term, leader, ...log] = message.split(' ');
  return log.flatMap((entry, i) => (entry === `${term}.${leader}` ? [`${entry} ${i}`] : []));
}

/** Keeps only the highest acknowledgement per term, leader and follower. */
function latestAcks(messages: string[]): string[] {
  return messages.filter((message) => {
    const [kind, term, leader, from, index] = message.split(' ');
    if (kind !== 'ack') return true;
    if (index === '0') return false;
    return !messages.some((other) => {
      const [k, t, l, f, p] = other.split(' ');
      return k === 'ack' && t === term && l === leader && f === from && Number(p) > Number(index);
    });
  });
}

function campaign(node: Node, name: string, { terms }: ModelBounds, send: Send) {
  if (node.role === 'L' || node.term === terms) return false;
  Object.assign(node, { term: node.term + 1, role: 'C', vote: name });
  send('ask', node.term, name, `${termAt(node.log, node.log.length)}.${node.log.length}`);
  return true;
}

function becomeLeader(node: Node, name: string, messages: readonly string[], send: Send) {
  const votes = messages.filter((m) => m.startsWith(`yes ${node.term} ${name} `)).length;
  if (node.role !== 'C' || votes < 1) return false;
  node.role = 'L';
  sendLog(node, name, send);
  return true;
}

/** A leader may send any part of its log, from the first entry on. */
function sendLog({ term, log }: Node, name: string, send: Send) {
  for (let length = 0; length <= log.length; length += 1) {
    send('log', term, name, ...log.slice(0, length));
  }
}

function appendRequest(node: Node, name: string, { places }: ModelBounds, send: Send) {
  if (node.role !== 'L' || node.log.length === places) return false;
  node.log.push(`${node.term}.${name}`);
  sendLog(node, name, send);
  return true;
}

function advanceCommit(
  node: Node,
  name: string,
  index: number,
  messages: readonly string[],
  send: Send,
) {
  if (node.role !== 'L' || index <= node.commit || termAt(node.log, index) !== node.term)
    return false;
  const start = `ack ${node.term} ${name} `;
  const holders = messages.filter((m) => m.startsWith(start) && Number(m.split(' ')[4]) >= index);
  if (holders.length < 1) return false;
  node.commit = index;
  for (let committed = 1; committed <= index; committed += 1)
    send('sure', node.term, name, committed);
  return true;
}

function receive(
  node: Node,
  name: string,
  message: string,
  messages: readonly string[],
  send: Send,
) {
  const [kind, termText, from, ...rest] = message.split(' ');
  const term = Number(termText);
  if (from === name || term < node.term || kind === 'yes' || kind === 'ack') return false;
  if (kind === 'sure' && !acceptsCommit(node, term, from!, Number(rest[0]), messages)) return false;
  if (term > node.term) Object.assign(node, { term, role: 'F', vote: '' });
  if (kind === 'ask') {
    const [lastTerm, length] = rest[0]!.split('.').map(Number) as [number, number];
    const own = termAt(node.log, node.log.length);
    const older = lastTerm < own || (lastTerm === own && length < node.log.length);
    if (node.vote !== '' || older) return true;
    node.vote = from!;
    send('yes', term, from, name);
    return true;
  }
  if (node.role === 'C') node.role = 'F';
  if (kind === 'sure') {
    node.commit = Number(rest[0]);
    return true;
  }
  const mismatch = rest.findIndex((_, i) => termAt(node.log, i + 1) !== termAt(rest, i + 1));
  if (mismatch >= 0) node.log = rest;
  send('ack', term, from, name, rest.length);
  return true;
}

/** Whether a commit index is new to a follower and refers to an entry that it holds. */
function acceptsCommit(
  node: Node,
  term: number,
  leader: string,
  index: number,
  messages: readonly string[],
) {
  const held = termAt(node.log, index);
  const logMessage = messages.find(
    (m) => m.startsWith(`log ${term} ${leader} `) && m.split(' ').length === 3 + index,
  );
  return index > node.commit && held > 0 && held === termAt(logMessage!.split(' ').slice(3), index);
}
