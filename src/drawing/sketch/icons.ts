/** Path of a message, for `icon`. */
export const ENVELOPE = 'M-13-9h26v18h-26zM13-9 0 2-13-9';
