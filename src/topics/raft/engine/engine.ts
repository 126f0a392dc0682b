import { createEngineTables } from '../../../lab/engine-tables.ts';
import { INVARIANTS } from './invariants.ts';
import { menu } from './menu.ts';
import { actions, rules } from './rules.ts';
import { firstState } from './start.ts';
import type { RaftConfig, RaftEvent, RaftState } from './types.ts';
import { captionOf } from './words.ts';

/** Raft without snapshots: figure 2 of Ongaro and Ousterhout's paper. */
export const raftEngine = createEngineTables<RaftConfig, RaftState, RaftEvent>().engine({
  init: firstState,
  actions,
  rules,
  menu,
  events: {
    append: { mark: ['copy', 'soft'] },
    learn: { mark: ['copy', 'soft'] },
    write: { mark: ['copy', 'soft'] },
    vote: { mark: ['vote', 'active'] },
    refuse: { mark: ['vote', 'active'] },
    stand: { mark: ['stand', 'ink'] },
    lead: { mark: ['lead', 'accent'], stepSize: 'turn' },
    commit: { mark: ['commit', 'fresh'], stepSize: 'turn' },
    restart: { mark: ['restart', 'danger'] },
  },
  stepSizes: { move: 'Move', turn: 'Turn' },
  caption: captionOf,
  invariants: INVARIANTS,
});
