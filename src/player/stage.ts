import type { Component } from 'svelte';
import type { AnyScenario } from '#core/engine.ts';
import type { AnyFrame, Deviation } from '#core/timeline.ts';
import type { SharedBranch } from './shared-branch.ts';

/** Props of a stage, the component that draws one frame. A stage keeps no history. */
export interface StageProps {
  readonly frame: AnyFrame;
  /** All frames of the branch, for totals over time. */
  readonly frames: readonly AnyFrame[];
  readonly scenario: AnyScenario;
  /** Interaction with the player; absent in print and without JavaScript. */
  readonly controller?: StageController | undefined;
}

/** Illegal action that the reader tried, with the engine's refusal reason. */
export interface RefusedAction {
  readonly action: unknown;
  readonly reason: string;
}

/** Commands and interaction state that the player provides to a stage. */
export interface StageController {
  /** Takes an action: steps along the branch, forks a what-if, or sets `refusedAction`. */
  readonly act: (action: unknown) => void;
  /** Plays another configuration of the scenario, from the first frame and on a branch of its own. */
  readonly configure?: (config: unknown) => void;
  /** The reader's latest action on this branch; `null` at frames before it. */
  readonly lastAction?: unknown;
  /** Replaces `lastAction`, as when a typed word grows by a letter. */
  readonly replaceLastAction?: (action: unknown) => void;
  readonly refusedAction: RefusedAction | null;
  /** Selected index by category, such as `member`. Cleared by the figure's next move. */
  readonly selection: Readonly<Record<string, number>>;
  /** Selects an index in a category; `null` clears it. */
  readonly select: (category: string, index: number | null) => void;
  /** Shows another scenario of the same kind, such as one that the reader has made. */
  readonly open: FigureControlsProps['open'];
  /** Starts a branch at this frame that other tabs or devices edit as well. */
  readonly createSharedBranch?: () => Promise<SharedBranch>;
  /** Advances to the branch's end: at reading pace, as a time-lapse, or at once. */
  readonly playToEnd: (mode: 'story' | 'through' | 'end') => void;
  /** Goes to a frame index of the current branch. */
  readonly goToFrame: (frame: number) => void;
}

/** Definition of a kind of figure: its title, components and scenarios. */
export interface FigureSpec {
  readonly title: string;
  readonly stage: Component<StageProps>;
  /** Typical height of the panel in a wide layout, in CSS pixels. */
  readonly panelHeight?: number;
  /** Whether the panel explains a refusal in more detail than the caption. */
  readonly explainsRefusals?: true;
  /**
   * Candidate scenarios; the figure offers those that name it. Omitting the topic's others keeps
   * their engines out of the bundle.
   */
  readonly scenarios: readonly AnyScenario[];
  /** Loads the view of the frame in formal notation. */
  readonly loadFormalView?: () => Promise<{ readonly default: Component<StageProps> }>;
  /** Figure-specific controls below the header, such as a file picker. */
  readonly controls?: Component<FigureControlsProps>;
  /** Loads the figure-specific controls of the More panel. */
  readonly loadMoreControls?: () => Promise<{ readonly default: Component<FigureControlsProps> }>;
}

export interface FigureControlsProps {
  /** Current frame; absent if the controls are not beside a picture. */
  readonly frame?: AnyFrame;
  /** Opens a scenario, optionally with deviations and at a frame index. */
  readonly open: (
    scenario: AnyScenario,
    deviations?: readonly Deviation[],
    frame?: number,
  ) => Promise<void>;
  /** Interaction with the player; absent if the controls are not beside a picture. */
  readonly controller?: StageController;
}
