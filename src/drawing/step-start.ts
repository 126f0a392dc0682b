/** Event on a stage before an animated step changes its picture. */
export const STEP_START = 'lockstep:step-start';
