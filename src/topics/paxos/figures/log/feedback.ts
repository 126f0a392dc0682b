import type { LogAction } from '../../engine/log/rules.ts';

interface FeedbackLine {
  readonly text: string;
  /** Value drawn before the text. */
  readonly valueIcon?: number;
  /** Conclusion appended to the text. */
  readonly verdict?: { readonly text: string; readonly strong: boolean };
}

/** Button in the feedback panel. */
export interface FeedbackOption {
  /** Unique key, also used as `data-name`. */
  readonly name: string;
  readonly label: string;
  readonly ariaLabel: string;
  readonly action: LogAction;
  readonly isLegal: boolean;
  /** Value drawn before the label. */
  readonly valueIcon?: number;
}

/** Panel below the log: a leader's options, a hint or a refusal. */
export interface Feedback {
  readonly tone: 'calm' | 'active' | 'fresh' | 'danger' | 'refused';
  readonly title: string;
  /** Text of the violated rule; empty if there is none. */
  readonly rule: string;
  readonly lines: readonly FeedbackLine[];
  readonly options: readonly FeedbackOption[];
}
