/**
 * View model of the key map, built from the simulator or from a replay. Positions are fractions of
 * the key space, 0 to 1.
 */
export interface MapView {
  /** Labels of the key axis. */
  readonly ticks: readonly { readonly at: number; readonly text: string }[];
  /** The memtable, and the immutable one where there is one. */
  readonly memory: readonly MemoryLane[];
  readonly levels: readonly LevelLane[];
  readonly merge: MergeLane | null;
  /** Position of the merge cursor; `null` if no merge is running. */
  readonly cursor: number | null;
  /** A key that is followed or looked up. */
  readonly key: { readonly at: number; readonly text: string } | null;
  readonly gauges: readonly Gauge[];
  /** Panel note: the store's next step, or the picker's verdict in a replay. */
  readonly next: { readonly title: string; readonly text: string } | null;
}

/** Colour of a file: at rest, compaction input, newly written, or tombstones only. */
export type Tone = 'calm' | 'active' | 'fresh' | 'danger';

export interface MapFile {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly bytes: number;
  readonly tone: Tone;
  /** Position of the highlighted key, if the file holds a version of it. */
  readonly keyMarker?: number | null;
  /** Set if this frame's read probed the file. */
  readonly probe?: ReadProbe | null;
}

/** Probe of a memtable or table by a read. `order` counts from 1; a tombstone is a hit too. */
export interface ReadProbe {
  readonly order: number;
  readonly isHit: boolean;
}

export interface MemoryLane {
  readonly name: string;
  readonly note: string;
  readonly probe: ReadProbe | null;
  /**
   * One mark per entry. `deleted` means a tombstone; `touched`, the key just written or
   * highlighted.
   */
  readonly marks: readonly {
    readonly seq: number;
    readonly at: number;
    readonly deleted: boolean;
    readonly touched: boolean;
  }[];
}

export interface LevelLane {
  readonly level: number;
  readonly note: string;
  readonly files: readonly MapFile[];
  /** Label with the number of tombstones in the level. */
  readonly tombstoneNote?: string | null;
}

export interface MergeLane {
  readonly note: string;
  readonly outputs: readonly MapFile[];
  /** Position that the merge has reached, as a fraction of the key space. */
  readonly progress: number;
  readonly text: string;
}

/** Metric in the panel, with its formatted value and a sparkline. */
export interface Gauge {
  readonly name: string;
  readonly value: string;
  /** Sparkline values from the first frame to the current one. */
  readonly series: readonly number[];
}

/** Maxima over all frames of a run, so that the layout stays fixed while stepping. */
export interface MapExtent {
  readonly memoryLanes: number;
  readonly level0Rows: number;
  /** Levels drawn, level 0 included. */
  readonly levels: number;
  readonly hasMergeLane: boolean;
  /** Whether some frame keeps a key in view, which is named under the axis. */
  readonly hasKeyLabel: boolean;
  /** Bytes per whole key space at which a file is drawn at full lane height. */
  readonly density: number;
  /** In CSS pixels; 30 by default. */
  readonly maxLaneHeight?: number;
}

export interface Lane {
  readonly y: number;
  readonly height: number;
}

/** Vertical positions of the lanes, in CSS pixels from the top. */
export interface MapLayout {
  readonly memory: readonly Lane[];
  readonly levels: readonly Lane[];
  readonly merge: Lane | null;
  /** The foot of the last lane: keys are written below it. */
  readonly axisY: number;
  readonly height: number;
}

const LANE_GAP_PX = 16;
const MEMORY_LANE_HEIGHT_PX = 22;
const MAX_HEIGHT_PX = 334;

/** Lanes become lower where there are many, so that the picture fits one screen with its text. */
export function layOutLanes(extent: MapExtent): MapLayout {
  const foot = extent.hasKeyLabel ? 42 : 24;
  const lanes = extent.levels + (extent.hasMergeLane ? 1 : 0);
  const left =
    MAX_HEIGHT_PX -
    foot -
    extent.memoryLanes * (MEMORY_LANE_HEIGHT_PX + LANE_GAP_PX) -
    lanes * LANE_GAP_PX;
  // Level 0 has its files one above the other, and gets as much as two others.
  const each = Math.min(extent.maxLaneHeight ?? 30, Math.floor(left / (lanes + 1)));
  let y = 2;
  const take = (height: number): Lane => {
    const lane = { y, height };
    y += height + LANE_GAP_PX;
    return lane;
  };
  const memory = Array.from({ length: extent.memoryLanes }, () => take(MEMORY_LANE_HEIGHT_PX));
  const levels = Array.from({ length: extent.levels }, (_, i) => take(i === 0 ? each * 2 : each));
  const merge = extent.hasMergeLane ? take(each) : null;
  return { memory, levels, merge, axisY: y, height: y + foot };
}

/** Minimum drawn width, as a fraction of the key space. */
export const MIN_FILE_WIDTH = 0.003;

/** A file's place in its lane: a row of its own in level 0; below, its area is its bytes. */
export function layOutFile(lane: Lane, file: MapFile, row: number | null, extent: MapExtent): Lane {
  if (row !== null) {
    const step = Math.min(15, lane.height / Math.max(1, extent.level0Rows));
    return { y: lane.y + row * step, height: Math.max(2, step - 4) };
  }
  const share = file.to - file.from || MIN_FILE_WIDTH;
  const height = Math.max(4, Math.min(1, file.bytes / share / extent.density) * (lane.height - 3));
  return { y: lane.y + lane.height - 3 - height, height };
}

const MAX_SERIES_POINTS = 48;

/** A gauge's history: the value at evenly spaced frames from the first to `index`. */
export function sampleSeries<F>(
  frames: readonly F[],
  index: number,
  value: (frame: F) => number | null,
): number[] {
  const steps = Math.min(MAX_SERIES_POINTS, index);
  const series: number[] = [];
  for (let i = 0; i <= steps; i++) {
    const at = steps === 0 ? 0 : Math.round((i / steps) * index);
    const sample = value(frames[at]!);
    if (sample !== null && Number.isFinite(sample)) series.push(sample);
  }
  return series;
}

/** Height of the panel with the gauges, at its highest. */
export const PANEL_HEIGHT = { wide: 92, narrow: 110 } as const;
