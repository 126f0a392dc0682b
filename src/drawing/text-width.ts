export interface FontStyle {
  readonly isBold?: boolean | undefined;
  readonly isMono?: boolean | undefined;
}

/** Printable ASCII, and the punctuation that labels use. */
const CHARACTERS = `${String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i))}’“”−–×·`;

/** Advance widths of `CHARACTERS` in Atkinson Hyperlegible Next, in hundredths of the font size. */
const REGULAR: readonly number[] = [
  28, 29, 30, 65, 59, 92, 73, 16, 30, 30, 49, 61, 21, 36, 21, 39, 65, 41, 55, 58, 61, 59, 60, 51,
  62, 60, 21, 21, 55, 63, 55, 48, 78, 63, 61, 65, 67, 57, 55, 69, 69, 39, 51, 63, 54, 82, 69, 71,
  59, 72, 61, 59, 56, 69, 59, 86, 62, 58, 61, 32, 39, 34, 55, 37, 24, 53, 57, 49, 56, 54, 31, 56,
  55, 25, 25, 49, 26, 85, 55, 55, 57, 57, 35, 47, 33, 54, 46, 68, 48, 45, 46, 34, 24, 34, 56, 24,
  40, 40, 61, 50, 53, 24,
];
const BOLD: readonly number[] = [
  31, 30, 39, 77, 61, 97, 73, 21, 34, 34, 49, 60, 27, 37, 27, 44, 66, 44, 58, 60, 62, 61, 63, 54,
  62, 57, 27, 27, 57, 61, 57, 55, 78, 68, 64, 66, 69, 60, 57, 72, 70, 43, 56, 66, 55, 86, 72, 75,
  63, 76, 65, 61, 61, 69, 64, 89, 69, 65, 62, 34, 44, 34, 58, 40, 29, 55, 60, 51, 60, 56, 37, 59,
  57, 30, 26, 56, 32, 88, 57, 58, 60, 60, 38, 51, 38, 57, 53, 74, 54, 52, 51, 38, 25, 38, 54, 27,
  48, 48, 60, 50, 54, 29,
];
/** Advance width of every character in Atkinson Hyperlegible Mono. */
const MONO = 63.2;
/** Other characters, such as arrows, mostly come from a font of the reader's system. */
const OTHER = 85;

/** Returns the width of one line in the site's fonts, in the unit of `fontSize`, without kerning. */
export function measureText(
  text: string,
  fontSize: number,
  { isBold, isMono }: FontStyle = {},
): number {
  const widths = isBold ? BOLD : REGULAR;
  let total = 0;
  for (const character of text)
    total += isMono ? MONO : (widths[CHARACTERS.indexOf(character)] ?? OTHER);
  return (total * fontSize) / 100;
}
