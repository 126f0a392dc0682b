import { formatInteger } from '#core/format.ts';
import type { ConnectionOutcome } from '../connect.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import {
  cellKey,
  findNextCellToGuess,
  isFull,
  type MatrixCell,
  type MatrixEvent,
  type MatrixState,
} from './types.ts';
import { getMatrixVariant } from './variants.ts';

/** Returns a cell's label; `*` marks a peer-reflexive endpoint. */
export function formatPath({ path, learned }: ConnectionOutcome): string {
  const labels = { direct: 'direct', punched: 'punched', birthday: 'guessed', relayed: 'relay' };
  return path === null ? 'none' : `${labels[path]}${learned && path !== 'birthday' ? ' *' : ''}`;
}

export function describeCell({ a, b, outcome, prediction }: MatrixCell): string {
  const [one, other] = [formatDeviceKind(getDeviceKind(a)), formatDeviceKind(getDeviceKind(b))];
  const { path, learned, firstDataAtMs, reason } = outcome;
  const seen = learned ? ', at an address that was seen on a packet, not offered' : '';
  const after = firstDataAtMs === null ? '' : ` after ${formatInteger(firstDataAtMs)} ms`;
  const phrases = {
    direct: `they talk directly${seen}`,
    punched: `they punch through${seen}`,
    birthday: 'a guessed port meets an open one',
    relayed: 'only the relay is left',
  };
  const how = path === null ? 'they find no way' : phrases[path];
  const text = prediction === null ? '' : ` You said ${prediction}.`;
  return `In front of A ${one}, in front of B ${other}: ${how}${after}; ${reason}.${text}`;
}

/** Describes the cells simulated in a frame, and their outcomes. */
export function caption(state: MatrixState, events: readonly MatrixEvent[]): string {
  const { id, title, description } = getMatrixVariant(state.config.variant);
  const [event] = events;
  if (event?.kind === 'circumstances') {
    return `From the beginning${description ? `. ${description}` : ', as it is.'} Nothing is played yet.`;
  }
  const text = event ? describeEvent(state, event) : OPENING;
  if (id === 'plain') return text;
  // In full at the beginning of a run, and then as a reminder.
  return `${event ? `${title}.` : description} ${text}`;
}

const OPENING =
  'Ten things that can stand in front of A, ten in front of B. Nothing is played yet.';

function describeEvent(
  state: MatrixState,
  event: Exclude<MatrixEvent, { kind: 'circumstances' }>,
): string {
  switch (event.kind) {
    case 'guessing':
      return describeGuessing(state, event.key);
    case 'cell':
      return describeCell(state.cells[event.key]!);
    case 'row': {
      const row = state.config.kinds.map((b) => state.cells[cellKey(event.a, b)]!);
      const left = row.filter(isRelayed).length;
      const found = `${row.length - left} of ${row.length} find a way of their own`;
      const rest = `${left} ${left === 1 ? 'is' : 'are'} left with the relay`;
      const text = `In the row “${getDeviceKind(event.a).title}”, ${found}, and ${rest}.`;
      return isFull(state)
        ? `${text} ${summarizeMatrix(state)}`
        : `${text}${describeCommonReason(row)}`;
    }
  }
}

function describeGuessing(state: MatrixState, key: string): string {
  if (findNextCellToGuess(state) !== null)
    return `Guessing ports. ${describeCell(state.cells[key]!)}`;
  const met = Object.values(state.cells).filter(({ outcome }) => outcome.path === 'birthday');
  return `Every cell has been played again. With 256 sockets on the hard side and 2,048 guesses on the easy one, ${met.length} more cells need no relay.`;
}

const isRelayed = ({ outcome }: MatrixCell): boolean => outcome.path === 'relayed';

function summarizeMatrix({ cells }: MatrixState): string {
  const all = Object.values(cells);
  const found = all.length - all.filter(isRelayed).length;
  const [subject, possessive] = found === 0 ? ['none finds', 'its'] : [`${found} find`, 'their'];
  return `Of all ${all.length} pairs ${subject} a way of ${possessive} own.${describeCommonReason(all)}`;
}

/** Names the drop reason that at least three in four relayed cells share; otherwise empty. */
function describeCommonReason(cells: readonly MatrixCell[]): string {
  const counts = new Map<string, number>();
  const left = cells.filter(isRelayed);
  for (const { outcome } of left) {
    counts.set(outcome.reason, (counts.get(outcome.reason) ?? 0) + 1);
  }
  for (const [reason, count] of counts) {
    if (count > 1 && count >= left.length * 0.75) {
      return ` The last word in ${count} of them: ${reason}.`;
    }
  }
  return '';
}
