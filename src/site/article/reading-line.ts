/** Height of the line at which a reader is assumed to read, as a fraction of the window. */
export const READING_LINE = 0.45;
