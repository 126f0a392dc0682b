import { definePiece } from '../../kit/piece.ts';
import { type ZabAction, zabEngine } from './engine.ts';
import listing from './listing.ts';
import { canCommit, type Ensemble, listInFlight, SERVERS } from './model.ts';

const [A, B, C] = SERVERS;
const WRITE = [{ type: 'write' }, { type: 'deliver', server: B }, { type: 'commit' }] as const;
const FAILOVER = [{ type: 'crash', server: A }, { type: 'elect' }] as const;
const RETURN = [
  { type: 'restart', server: A },
  { type: 'rejoin', server: A },
] as const;

function branchCourse(state: Ensemble): ZabAction | null {
  if (state.leader === null) return { type: 'elect' };
  if (canCommit(state)) return { type: 'commit' };
  const lagging = SERVERS.find((server) => listInFlight(state, server).length > 0);
  if (lagging !== undefined) return { type: 'deliver', server: lagging };
  const server = state.servers.findIndex(({ status }) => status !== 'up');
  if (server < 0) return state.writes < 3 ? { type: 'write' } : null;
  return { type: state.servers[server]!.status === 'crashed' ? 'restart' : 'rejoin', server };
}

export default definePiece({
  ...listing,
  figureTitle: 'Three servers, one order of writes',
  engine: zabEngine,
  runs: {
    zab: {
      title: 'Only the leader has the write',
      config: {},
      script: {
        committed: WRITE,
        stale: [{ type: 'read', server: C }],
        synced: [
          { type: 'sync', server: C },
          { type: 'read', server: C },
        ],
        proposed: [{ type: 'write' }],
        elected: FAILOVER,
        resumed: WRITE,
        end: RETURN,
      },
      branchCourse,
      phases: { write: 0, read: 'stale', crash: 'proposed', 'epoch 2': 10 },
      poster: 'end',
      isNarrated: true,
      opening: {
        from: 'proposed',
        prompt:
          'The write x = 1 is committed, but only leader A has x = 2. Which survives if A crashes?',
        buttonLabel: 'Crash the leader',
      },
    },
    'zab-logged': {
      title: 'A follower has the write too',
      summary:
        'The follower with the highest zxid wins the election, and commits an unconfirmed write.',
      config: {},
      script: {
        committed: [...WRITE, { type: 'deliver', server: C }],
        logged: [{ type: 'write' }, { type: 'deliver', server: B }],
        elected: FAILOVER,
        end: [{ type: 'read', server: C }, ...RETURN],
      },
      branchCourse,
      phases: { writes: 0, 'epoch 2': 'elected' },
      poster: 'elected',
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'ZooKeeper 3.8',
    result:
      'Three servers went through both presets, with proxies that delayed their messages. They elected the same leaders, returned the same values and kept the same number of writes.',
    limits:
      'Zxids were not compared, because opening a session also uses one. The figure shows an election as one step, and allows one crashed server at a time.',
  },
});
