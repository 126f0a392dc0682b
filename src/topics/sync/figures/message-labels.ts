import { getChangeName, listHeads } from '../engine/seats.ts';
import { hasRow } from '../engine/systems.ts';
import type { Reply, Request, SyncState } from '../engine/types.ts';
import { formatOperation, formatWrite } from '../engine/wording.ts';

export type MessageLabel = readonly [title: string, detail: string];

function labelRequest({ config }: SyncState, message: Request): MessageLabel {
  const { system, sends } = config;
  if (message.kind === 'pull')
    return system === 'electric'
      ? ['GET shape', `offset ${message.cursor}`]
      : ['pull', `cursor ${message.cursor}`];
  const { changes, cursor } = message;
  const change = changes[0]!;
  if (changes.length > 1) return ['push', `${changes.length} changes`];
  const titles: Partial<Record<typeof system, string>> = {
    replicache: `push #${change.id}`,
    electric: 'POST',
    livestore: `push e${cursor + 1}`,
    simpleton: `push ${getChangeName(change)}`,
  };
  const detail = sends === 'write' ? formatWrite(change.write!) : formatOperation(change);
  return [titles[system] ?? 'push', detail];
}

function labelReply({ config: { system }, log }: SyncState, message: Reply): MessageLabel {
  if (message.kind === 'poke') return ['poke', 'no data'];
  if (message.kind === 'ack') {
    if (message.position === null) return ['rejected', 'server ahead'];
    return system === 'electric' ? ['200 OK', `txid ${message.position}`] : ['ack', 'of the push'];
  }
  const { version } = message;
  if (system === 'simpleton')
    return ['update', listHeads(log.slice(0, version)).join(', ') || 'empty'];
  return ['update', system === 'electric' ? `txid ${version}` : `version ${version}`];
}

function labelWebSocketMessage(message: Request | Reply): MessageLabel {
  if (message.kind === 'pull') return ['subscribe', 'to all seats'];
  if (message.kind === 'push') return ['mutation', formatOperation(message.changes[0]!)];
  return message.kind === 'update'
    ? ['result', `version ${message.version}`]
    : ['response', 'committed'];
}

/** Returns `null` for an update in the open response, which has its usual label. */
function labelHttpMessage(message: Request | Reply): MessageLabel | null {
  if (message.kind === 'pull') return ['GET', 'Subscribe'];
  if (message.kind === 'ack') return ['200 OK', 'to the PUT'];
  if (message.kind !== 'push')
    return message.kind === 'update' && message.since !== undefined ? ['209', 'stays open'] : null;
  const change = message.changes[0]!;
  return [`PUT ${getChangeName(change)}`, formatWrite(change.write!)];
}

function labelRowMessage(message: Request | Reply): MessageLabel {
  if (message.kind === 'pull') return ['SELECT', 'the row'];
  if (message.kind === 'push') return ['UPDATE', 'document'];
  return message.kind === 'update' ? ['row', `version ${message.version}`] : ['ack', 'committed'];
}

/** Names a message in the terms of its system. */
export function labelMessage(state: SyncState, message: Request | Reply): MessageLabel {
  if (state.config.variant === 'workers') return labelWebSocketMessage(message);
  if (hasRow(state.config)) return labelRowMessage(message);
  const http = state.config.variant === 'http' ? labelHttpMessage(message) : null;
  if (http) return http;
  return message.kind === 'push' || message.kind === 'pull'
    ? labelRequest(state, message)
    : labelReply(state, message);
}
