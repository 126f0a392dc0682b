import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser, RandomRun } from '#core/testing/random-runs.ts';
import type { SyncAction, SyncFrame } from './engine/engine.ts';
import {
  getKeeper,
  getUpdateAuthor,
  hasChangesOfBoth,
  hasLogEntry,
  listTakenSeats,
  listVanishedSeats,
} from './engine/facts.ts';
import { listLostBookings, listNewLosses } from './engine/lost-bookings.ts';
import { listReruns } from './engine/rebase.ts';
import { runScript } from './engine/script.ts';
import { getLastId, getScreen, getTable, predictPending } from './engine/state.ts';
import { createConfig, hasRow, SYSTEM_TABLE } from './engine/systems.ts';
import { PAYLOADS, SYSTEMS, type SyncConfig, type SyncState } from './engine/types.ts';
import { scenarios } from './scenarios/index.ts';
import { simulator } from './simulator.ts';

type Run = RandomRun<SyncFrame, SyncConfig>;

/** A change of settings in mid-run repeats the presses from the start, so it gives such a run too. */
function chooseConfig(preset: SyncConfig, { draw, pick }: Chooser): SyncConfig {
  if (hasRow(preset)) return { ...preset, variant: pick(['row-replace', 'row-merge'] as const) };
  const config = draw(2) ? preset : createConfig({ system: pick(SYSTEMS) });
  const values = {
    sends: pick(PAYLOADS),
    dedupe: draw(3) > 0,
    dropOnAck: !draw(2),
    scan: !draw(2),
  };
  const { options } = SYSTEM_TABLE[config.system];
  return { ...config, ...Object.fromEntries(options.map((name) => [name, values[name]])) };
}

/** Presses a phone, or lets the network take some or all of its steps. */
function chooseActions({ state }: SyncFrame, { draw, pick }: Chooser): SyncAction[] | null {
  const client = pick([0, 1] as const);
  const choice = draw(12);
  if (choice < 1) return null;
  if (choice < 4)
    return runScript(state, ['settle'])
      .slice(0, pick([2, 3, 40]))
      .map(({ action }) => action);
  if (choice < 7) return [{ type: state.clients[client].isOnline ? 'offline' : 'online', client }];
  const own = getScreen(state, client).indexOf('AB'[client]!);
  if (choice < 10 && own >= 0) return [{ type: 'edit', client, op: 'cancel', seat: own }];
  return [
    draw(3)
      ? { type: 'edit', client, op: 'any' }
      : { type: 'edit', client, op: 'book', seat: draw(4) },
  ];
}

/** Counts the seats that a user's latest stored press has booked, but that the table does not give them. */
function countLost({ state, index }: SyncFrame, { frames }: Run): number {
  if (state.config.sends === 'intent') return 0;
  const wanted = new Map<string, boolean>();
  for (const { action, state: after } of frames.slice(1, index + 1)) {
    if (action?.type !== 'edit') continue;
    const { id, write } = after.clients[action.client].pending.at(-1)!.change;
    if (id > getLastId(state, action.client)) continue;
    const isMissing = getTable(state)[write!.seat] !== 'AB'[action.client];
    wanted.set(`${action.client} ${write!.seat}`, action.op !== 'cancel' && isMissing);
  }
  return [...wanted.values()].filter(Boolean).length;
}

const getPrevious = ({ index }: SyncFrame, { frames }: Run): SyncState => frames[index - 1]!.state;

checkClaims<SyncFrame, SyncConfig>(
  {
    presets: simulator.presets.map((id) => scenarios.find((each) => each.id === id)!),
    runs: 2000,
    length: 30,
    chooseConfig,
    chooseActions,
  },
  {
    'the lost bookings are the uncancelled ones that the table lacks': (frame, run) =>
      ['append', 'commit'].includes(frame.events[0]?.kind ?? '')
        ? [listLostBookings(frame.state).length, countLost(frame, run)]
        : null,
    'a seat that a rebase finds taken was predicted, and the other user has it': (frame, run) => {
      const {
        state,
        events: [event],
      } = frame;
      if (event?.kind !== 'rebase' || state.config.sends === 'write') return null;
      const taken = listTakenSeats(state, event);
      const predicted = predictPending(getPrevious(frame, run), event.client);
      const entries = state.log.slice(0, state.clients[event.client].cursor);
      const isTaken = (seat: number): boolean =>
        predicted.some(({ write }) => write?.seat === seat) &&
        entries.findLast(({ write }) => write?.seat === seat)?.write?.value === 'BA'[event.client];
      return taken.length > 0 ? [taken, taken.filter(isTaken)] : null;
    },
    'the user whose booking a merge keeps has the seat': (frame, run) => {
      const { state, events } = frame;
      if (events[0]?.kind !== 'append' || !state.protocol.ordersByClock) return null;
      const losses = listNewLosses(state, getPrevious(frame, run).log.length);
      const loss = losses.find(({ winner }) => winner);
      return loss
        ? [getKeeper(state, loss) ?? -1, 'AB'.indexOf(getTable(state)[loss.seat]!)]
        : null;
    },
    'a merged row has the changes of both once each phone has saved': (frame, { frames }) => {
      const { state, events, index } = frame;
      if (events[0]?.kind !== 'append' || state.config.variant !== 'row-merge') return null;
      const savers = frames
        .slice(0, index + 1)
        .flatMap(({ events: [past] }) => (past?.kind === 'append' ? past.client : []));
      return [hasChangesOfBoth(state), new Set(savers).size === 2];
    },
    'a rebase has the same result exactly if no prediction has changed': (frame, run) => {
      const {
        state,
        events: [event],
      } = frame;
      if (event?.kind !== 'rebase' || state.config.sends === 'write') return null;
      const [before, after] = [getPrevious(frame, run), state].map((each) =>
        predictPending(each, event.client).map(({ write }) => write?.seat),
      );
      const isSame = `${before!.slice(-after!.length)}` === `${after}`;
      return [listReruns(state, event).length === 0, isSame];
    },
    'a phone has a log entry once it has the version that added it': (frame, { frames }) => {
      const {
        state,
        events: [event],
      } = frame;
      if (event?.kind !== 'ack' || event.isRejected) return null;
      const { client, id } = event;
      const versions = frames.map((each) => each.state);
      const added = versions.find((each) => getLastId(each, client) >= id)!;
      return [hasLogEntry(state, client, id), state.clients[client].cursor >= added.log.length];
    },
    'a booking disappears only by new log entries, and not by its own cancellation': (
      frame,
      run,
    ) => {
      const {
        state,
        events: [event],
      } = frame;
      if (event?.kind !== 'update' || hasRow(state.config)) return null;
      const seats = listVanishedSeats(state, event);
      const [from, to] = [getPrevious(frame, run), state].map(
        (each) => each.clients[event.client].cursor,
      );
      const isCancelled = (seat: number): boolean => {
        const last = state.log.slice(from, to).findLast(({ write }) => write?.seat === seat);
        return last?.client === event.client && last.op === 'cancel';
      };
      return seats.length > 0
        ? [
            [true, []],
            [to! > from!, seats.filter(isCancelled)],
          ]
        : null;
    },
    'the author of an update has more changes in the phone’s log than before': (frame, run) => {
      const {
        state,
        events: [event],
      } = frame;
      if (event?.kind !== 'update') return null;
      const [before, after] = [getPrevious(frame, run), state].map(({ log, clients }) =>
        log.slice(0, clients[event.client].cursor),
      );
      if (before!.length === after!.length) return null;
      const author = getUpdateAuthor(state, event);
      const [old, now] = [before!, after!].map((log) =>
        log.filter(({ client }) => client === author),
      );
      return [true, now!.length > old!.length];
    },
    'a skipped duplicate is the change that was pushed': (frame, run) => {
      const [event] = frame.events;
      if (event?.kind !== 'duplicate') return null;
      const [push] = getPrevious(frame, run).clients[event.client].up;
      return [event.id, push!.kind === 'push' && push!.changes.at(-1)!.id];
    },
  },
);
