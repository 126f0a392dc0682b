/** The sign between groups of three digits, where it is known: “,” in “1,000”. */
export type ThousandsSeparator = ',' | '.' | null;

const GROUPED_BY_BLANKS = /^\d{1,3}(?:[ '_]\d{3})+$/;
const ONE_GROUP = /^(\d{1,3})([.,])(\d{3})$/;
const SEVERAL_GROUPS = /^\d{1,3}([.,])\d{3}(?:\1\d{3})+$/;
const GROUPED_WITH_DECIMALS = /^(\d{1,3}(?:([.,])\d{3})+)(?!\2)[.,]0*$/;
const WITHOUT_DECIMALS = /^(\d+)[.,]0+$/;
const EXPONENT = /^(\d)(?:[.,](\d+))?E\+?(\d\d?)$/i;

const parseDigits = (text: string): number => Number(text.replaceAll(/\D/g, ''));

/**
 * Reads a whole number as people and spreadsheets write it: 1000, 1,000, 1.000, 1 000, 1000.0
 * or 1.000E+03.
 * Gives `NaN` where it is none, and `null` where it can be two: 1.000 is one thousand in
 * Berlin, and one in Boston.
 */
export function parseWholeNumber(text: string, separator: ThousandsSeparator): number | null {
  if (/^\d+$/.test(text)) return Number(text);
  const [, before, sign, after] = ONE_GROUP.exec(text) ?? [];
  if (sign && before !== '0') return sign === separator ? Number(`${before}${after}`) : null;
  const [, digit, decimals = '', exponent] = EXPONENT.exec(text) ?? [];
  // Fewer decimals may be all that a spreadsheet has kept of a number.
  if (digit)
    return decimals.length >= Number(exponent) ? Number(text.replace(',', '.')) : Number.NaN;
  if (GROUPED_BY_BLANKS.test(text) || SEVERAL_GROUPS.test(text)) return parseDigits(text);
  const whole = GROUPED_WITH_DECIMALS.exec(text)?.[1] ?? WITHOUT_DECIMALS.exec(text)?.[1];
  return whole === undefined ? Number.NaN : parseDigits(whole);
}
