import type { Marks } from '../marks/marks.ts';
import type { TextRun } from './terms.ts';

/**
 * Messages between a talk or a slide file and its figures, besides the public ones. Both sides always come from one
 * build, so these may change.
 */

/** What a figure shows on the current slide. Frames are labels or indices. */
export interface Cue {
  readonly frame: string;
  /** Frame from which the figure plays. Without it, the figure jumps. */
  readonly from?: string | undefined;
  /** Whether the audience has yet to see the frame `from`, so that it stays for a moment. */
  readonly hasLeadIn?: boolean;
  /** What the figure points out once it has arrived. */
  readonly marks?: Marks | undefined;
  /** The slide's `caption`. */
  readonly caption?: readonly TextRun[] | undefined;
}

export type TalkCommand =
  | { readonly type: 'talk:cue'; readonly cue: Cue }
  /** Press of the clicker while a what-if is open. */
  | { readonly type: 'talk:press'; readonly dir: 'next' | 'prev' };

/** Time for which a figure will play; 0 once it has arrived. */
export interface PlaybackReport {
  readonly type: 'talk:playing';
  readonly durationMs: number;
}

/** Layout width that a what-if needs, in CSS pixels. */
export interface WidthReport {
  readonly type: 'talk:width';
  readonly width: number;
}

/** Sent once, when a slide or a what-if is laid out for its iframe, and will not jump if shown. */
export interface FitReport {
  readonly type: 'talk:fitted';
}
