import type { Frame } from '#core/engine.ts';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser, RandomRun } from '#core/testing/random-runs.ts';
import { getScenario } from '#core/topic.ts';
import { keepsLostWrites } from './engine/captions.ts';
import type { ClusterAction } from './engine/engine.ts';
import { checkSafety, isSafe } from './engine/safety.ts';
import {
  type ClusterConfig,
  type ClusterEvent,
  type ClusterState,
  LEVELS,
  NODE_IDS,
  type NodeId,
  PROMOTION_RULES,
} from './engine/types.ts';
import { findNote } from './figures/cluster-view.ts';
import { listMainActions } from './scenarios/main-actions.ts';
import { simulator } from './simulator.ts';
import { replication } from './topic.ts';

type ClusterFrame = Frame<ClusterState, ClusterAction, ClusterEvent>;
type Run = RandomRun<ClusterFrame, ClusterConfig>;

function chooseConfig(config: ClusterConfig, { draw, pick }: Chooser): ClusterConfig {
  if (config.system === 'mongodb') return { ...config, level: pick(['local', 'on'] as const) };
  return {
    ...config,
    ...pick([{ count: 0 }, { count: 1 }, { count: 1, method: 'first' }, { count: 2 }] as const),
    level: pick(['off', 'on', ...LEVELS] as const),
    promotes: pick(PROMOTION_RULES),
    fences: draw(2) === 0,
  };
}

/** Presses the buttons of any preset, or restarts a node, or leaves the choice to the harness. */
function chooseActions(
  { state }: ClusterFrame,
  { draw, pick }: Chooser,
): readonly ClusterAction[] | null {
  const node = pick(NODE_IDS);
  if (draw(6) === 0) return (['crash', 'restart'] as const).map((type) => ({ type, node }));
  return draw(2) ? [pick(listMainActions(pick(simulator.presets), state))] : null;
}

/** Lists the writes that the client has seen succeed, and that a node's log lacks. */
const listMissing = ({ writes, nodes }: ClusterState, node: NodeId): readonly string[] =>
  writes
    .filter(({ id, status }) => ['ok', 'warned'].includes(status) && !nodes[node].log.includes(id))
    .map(({ id }) => id);

const getPrevious = ({ index }: ClusterFrame, { frames }: Run): ClusterState =>
  frames[Math.max(0, index - 1)]!.state;

/** Lists the writes that the client sees succeed in this frame. */
const listNewCommits = (frame: ClusterFrame, run: Run) =>
  frame.state.writes.filter(
    ({ status }, i) =>
      ['ok', 'warned'].includes(status) && getPrevious(frame, run).writes[i]?.status !== status,
  );

checkClaims<ClusterFrame, ClusterConfig>(
  {
    presets: simulator.presets.map((id) => getScenario(replication, id)),
    runs: 4000,
    length: 20,
    chooseConfig,
    chooseActions,
  },
  {
    'if commits wait for a standby’s disk, each new commit is on one': (frame, run) => {
      const { state } = frame;
      if (!checkSafety(state).isReplicated) return null;
      const unreplicated = listNewCommits(frame, run).filter(({ id }) =>
        Object.values(state.nodes).every(
          ({ role, log, flushed }) => role === 'primary' || !log.slice(0, flushed).includes(id),
        ),
      );
      return [[], unreplicated];
    },
    'if a failover finds every commit, the promoted standby lacks none': ({ state, action }) =>
      action?.type === 'promote' && checkSafety(state).isFound
        ? [[], listMissing(state, action.node)]
        : null,
    'if the old primary stops committing, it commits nothing after the failover': (frame, run) =>
      frame.state.fork && checkSafety(frame.state).isFenced
        ? [[], listNewCommits(frame, run).filter(({ node }) => node === 'A')]
        : null,
    'if no committed write can be lost, none is': ({ state }) =>
      isSafe(state) ? [[], listMissing(state, state.fork?.node ?? 'A')] : null,
    'a note names exactly the committed writes that its nodes lack': ({ state, events }) => {
      const note = findNote(state, events[0]);
      if (!note || note.kind === 'read' || note.kind === 'unconfirmed') return null;
      const others = NODE_IDS.filter((id) => id !== note.node);
      const lacking = {
        lost: [note.node],
        'only copy': others,
        'only standby': others.filter((id) => id !== 'A'),
      }[note.kind];
      const ids = listMissing(state, lacking[0]!).filter((id) =>
        lacking.every((node) => listMissing(state, node).includes(id)),
      );
      const held = ids.filter((id) => state.nodes[note.node].log.includes(id));
      return [
        [note.ids, note.kind === 'lost' ? '' : note.ids],
        [ids.join(''), held.join('')],
      ];
    },
    'a copy on A that no longer counts exists': ({ state, action }) =>
      action?.type === 'promote' && keepsLostWrites(state) ? [[], listMissing(state, 'A')] : null,
    'a setting that is changed in mid-run applies to the earlier writes too': (frame, run) => {
      if (frame.action?.type !== 'write') return null;
      const level = LEVELS[(run.seed + frame.index) % LEVELS.length]!;
      const before = getPrevious(frame, run);
      const changed = { ...before, config: { ...before.config, level } };
      return [run.scenario.translateAction!(frame.action, before, changed).level, level];
    },
  },
);
