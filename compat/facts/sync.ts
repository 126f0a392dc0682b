import { getScreen, getTable } from '#topics/sync/engine/state.ts';
import { CLIENT_IDS, type SyncState } from '#topics/sync/engine/types.ts';

/** The seats on the server and on each screen, and each client's changes and messages. */
export function syncFacts(state: SyncState): unknown {
  return {
    server: getTable(state),
    log: state.log.map(({ client, id }) => `${client}.${id}`).join(' '),
    clients: CLIENT_IDS.map((id) => {
      const { isOnline, cursor, pending, up, down } = state.clients[id];
      return {
        screen: getScreen(state, id),
        online: isOnline,
        cursor,
        pending: pending.length,
        messages: [...up, ...down].map(({ kind }) => kind).join(' '),
      };
    }),
  };
}
