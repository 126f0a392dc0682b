/** Initial presentation of a figure: one sentence, and one button that plays to the key frame. */
export interface Invitation {
  readonly prompt: string;
  readonly buttonLabel: string;
  /** Index of the frame that the button plays to. */
  readonly to: number;
}

/** Number of frames before the key frame at which a figure opens. */
const LEAD_IN_FRAMES = 4;

/** Returns the indices of an invitation's initial frame and of the frame that it plays to. */
export function getLeadIn(
  keyFrame: number,
  last: number,
): { readonly from: number; readonly to: number } {
  return {
    from: Math.max(0, keyFrame - LEAD_IN_FRAMES),
    to: keyFrame > 0 ? keyFrame : Math.min(LEAD_IN_FRAMES, last),
  };
}
