export const NODE_IDS = ['A', 'B', 'C'] as const;
export type NodeId = (typeof NODE_IDS)[number];

/** IDs of the writes of a run, in order. A set of writes is a string of these letters. */
export const WRITE_IDS = 'abcdefgh';

/** Values of PostgreSQL's `synchronous_commit`, weakest first. */
export const LEVELS = ['off', 'local', 'remote_write', 'on', 'remote_apply'] as const;
export type Level = (typeof LEVELS)[number];

export const SYSTEMS = ['postgres', 'redis', 'mongodb'] as const;
export const METHODS = ['any', 'first'] as const;
export const PROMOTION_RULES = ['any', 'latest', 'both'] as const;
export const SHIP_TARGETS = ['memory', 'disk', 'visible'] as const;
export const READ_MODES = ['local', 'token', 'majority'] as const;
export type ReadMode = (typeof READ_MODES)[number];

export interface ClusterConfig {
  readonly system: (typeof SYSTEMS)[number];
  /** Number of standbys that a commit waits for, 0 to 2. */
  readonly count: number;
  /** `ANY` or `FIRST` in `synchronous_standby_names`. */
  readonly method: (typeof METHODS)[number];
  /**
   * Standby that may be promoted. `latest` has the longest log among the running standbys; `both`
   * also requires the other standby to be running.
   */
  readonly promotes: (typeof PROMOTION_RULES)[number];
  /** Whether a promotion disconnects all standbys from the old primary, permanently. */
  readonly fences: boolean;
  /** Level of the writes that menus and scripts make. Each `write` action has its own. */
  readonly level: Level;
}

export interface ClusterNode {
  readonly role: 'primary' | 'standby';
  readonly isUp: boolean;
  readonly timeline: 1 | 2;
  /** Write IDs, oldest first. */
  readonly log: string;
  /** Length of the log's prefix that is on disk. */
  readonly flushed: number;
  /** Length of the log's prefix that is in the tables. */
  readonly applied: number;
  /** Primary whose log this node streams; `null` if it is disconnected or a primary. */
  readonly upstream: NodeId | null;
  /** Whether a primary has stopped waiting for standbys. */
  readonly isDegraded: boolean;
  /** Length of the log's prefix that is known to be on a majority. MongoDB only. */
  readonly commitPoint: number;
}

/** `warned` is success with a warning; `unknown` is a connection lost before any response. */
export type WriteStatus = 'waiting' | 'ok' | 'warned' | 'unknown';

export interface Write {
  readonly id: string;
  readonly node: NodeId;
  readonly level: Level;
  readonly status: WriteStatus;
}

export interface ClusterState {
  readonly config: ClusterConfig;
  readonly nodes: Readonly<Record<NodeId, ClusterNode>>;
  readonly writes: readonly Write[];
  /** Promoted node, and the length of its log at that time; `null` before the failover. */
  readonly fork: { readonly node: NodeId; readonly length: number } | null;
  /** Whether a wait has been cancelled, or a primary switched to asynchronous replication. */
  readonly hasSkippedWait: boolean;
  /** Writes that any read has returned. */
  readonly readIds: string;
  /** Acknowledged writes that the last action, if it was a read, failed to return. */
  readonly missedIds: string;
}

/** The single event of a step. */
export interface ClusterEvent {
  readonly kind:
    | 'write'
    | 'ship'
    | 'flush'
    | 'apply'
    | 'read'
    | 'cancel'
    | 'degrade'
    | 'cut'
    | 'crash'
    | 'restart'
    | 'promote'
    | 'follow'
    | 'rewind';
  readonly node: NodeId;
  /** Writes that the action added, changed, returned or erased at the node. */
  readonly ids: string;
  /** Waiting writes whose condition the action fulfilled. */
  readonly committedIds: string;
  /** Rows or `behind` for a read; `streaming` or `diverged` for `follow`. */
  readonly result?: string;
  readonly mode?: ReadMode;
  /** Primary that the node tried to follow, or was disconnected from. */
  readonly primary?: NodeId;
}
