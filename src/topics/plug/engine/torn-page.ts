import * as v from 'valibot';
import { type ActionIn, createEngineTables } from '#core/engine-tables.ts';
import { formatInteger } from '#core/format.ts';
import {
  ACCOUNT_COUNT,
  HALVES,
  PROTECTIONS,
  type RedoSettings,
  type RedoStep,
  runServer,
  type Server,
  sumAccounts,
} from './redo.ts';

/** Engine for a torn page. The state is the history, so other settings apply to all of it. */

export interface TornPageState {
  readonly settings: RedoSettings;
  readonly steps: readonly RedoStep[];
}

const { row, engine } = createEngineTables<
  RedoSettings,
  TornPageState,
  { readonly kind: RedoStep | 'settings' }
>();

export const getServer = ({ settings, steps }: TornPageState): Server => runServer(settings, steps);

/** Number of records that the figure has room for. */
const MAX_RECORDS = 2;
export const PROTECTION_NAMES = { none: 'nothing', checksum: 'checksum', image: 'page image' };
export const HALF_NAMES = { head: 'first half', rows: 'last half' };

const defineStep = (step: RedoStep, label: string, refuse: (server: Server) => string | null) => ({
  refusal: (state: TornPageState) => refuse(getServer(state)),
  label: () => label,
  apply: (state: TornPageState) => ({
    state: { ...state, steps: [...state.steps, step] },
    events: [{ kind: step }],
  }),
});

const NOT_RUNNING = 'That can only happen before the cut.';

function refuseWrite({ phase, log }: Server): string | null {
  if (phase !== 'running') return NOT_RUNNING;
  return log.length > 0 ? null : 'The page is on the disk already.';
}

const actions = {
  commit: defineStep('commit', 'Give each account a cent', ({ phase, log }) => {
    if (phase !== 'running') return NOT_RUNNING;
    return log.length < MAX_RECORDS ? null : 'This log is full. A checkpoint makes room.';
  }),
  checkpoint: defineStep('checkpoint', 'Make a checkpoint', refuseWrite),
  tear: defineStep('tear', 'Pull the plug while the page is written', refuseWrite),
  restart: defineStep('restart', 'Start the server', ({ phase }) =>
    phase === 'cut' ? null : 'That comes right after the cut.',
  ),
  replay: defineStep('replay', 'Replay the next change', ({ phase }) =>
    phase === 'recovering' ? null : 'The server is not recovering.',
  ),
  settings: row(
    { protection: v.picklist(PROTECTIONS), newHalf: v.picklist(HALVES) },
    {
      candidates: ({ settings }) => [
        ...PROTECTIONS.map((protection) => ({ ...settings, protection })),
        ...HALVES.map((newHalf) => ({ ...settings, newHalf })),
      ],
      refusal: ({ settings }, { protection, newHalf }) =>
        protection === settings.protection && newHalf === settings.newHalf
          ? 'Those are the settings already.'
          : null,
      label: (_, { protection, newHalf }) =>
        `Protection: ${PROTECTION_NAMES[protection]}; the ${HALF_NAMES[newHalf]} arrives`,
      apply: ({ steps }, settings) => ({
        state: { settings, steps },
        events: [{ kind: 'settings' }],
      }),
    },
  ),
};

export const isCommitLost = ({ phase, memory, committed }: Server): boolean =>
  phase === 'recovered' && sumAccounts(memory) !== sumAccounts(committed);

function describeReplay(server: Server): string {
  const { lsn } = server.log[server.replays.length - 1]!;
  const treatment = {
    restored: `Change ${lsn} brings a whole page, which replaces the torn one unread.`,
    applied: `The page’s head is older than change ${lsn}, so the server makes the change again.`,
    skipped: `The page’s head says that change ${lsn} is in, so the server skips it.`,
  }[server.replays.at(-1)!];
  if (server.phase !== 'recovered') return treatment;
  const result = isCommitLost(server)
    ? 'a commit is gone, and there is no error'
    : 'all that was committed';
  return `${treatment} The accounts hold ${formatInteger(sumAccounts(server.memory))} cents: ${result}.`;
}

function caption(state: TornPageState): string {
  const server = getServer(state);
  const { phase, memory, log } = server;
  if (phase === 'failed')
    return 'The checksum in the head does not fit the rest. The server refuses to start: “invalid page”. You know of the damage, and nothing mends it.';
  if (server.replays.length > 0) return describeReplay(server);
  if (phase === 'recovering')
    return 'The server starts again. It goes through the log from the last checkpoint, to redo what the page lacks.';
  if (phase === 'cut')
    return `The power goes while the page is being written. Its ${HALF_NAMES[state.settings.newHalf]} has arrived, and the other half is still the old one.`;
  const last = log.at(-1);
  if (!last)
    return `After a checkpoint the page is on the disk, and the log starts afresh. The page holds ${ACCOUNT_COUNT} accounts of ${memory.rows.balance} cents, and the number of its last change.`;
  return last.image
    ? `Each account gets a cent. Change ${last.lsn} is the page’s first since the checkpoint, so an image of the whole page goes into the log.`
    : `Each account gets a cent. Change ${last.lsn} is in the log on the disk, so it is committed. The page itself can follow later.`;
}

export const tornPageEngine = engine({
  init: (settings) => ({ settings, steps: [] }),
  actions,
  events: { commit: { mark: ['Commit', 'fresh'] }, tear: { mark: ['Power cut', 'danger'] } },
  caption,
});

export function tornPageCourse(state: TornPageState): ActionIn<typeof actions> | null {
  const { phase, log } = getServer(state);
  if (phase === 'running') return { type: log.length > 0 ? 'tear' : 'commit' };
  if (phase === 'cut') return { type: 'restart' };
  return phase === 'recovering' ? { type: 'replay' } : null;
}
