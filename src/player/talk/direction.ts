const RIGHT_TO_LEFT =
  /[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]/u;
/** A name that a caption sets apart from the direction of its sentence. */
const ISOLATED = /[\u2066-\u2068].*?\u2069/g;

/**
 * Returns the direction of a text, or the common one of several. It is right to left if the first
 * word is, or half of all words. `dir="auto"` would misjudge a sentence that begins with “Paxos”.
 */
export function getDirection(...texts: readonly string[]): 'ltr' | 'rtl' {
  const words = texts
    .join(' ')
    .replaceAll(ISOLATED, '')
    .match(/\p{L}[\p{L}\p{M}]*/gu);
  if (!words) return 'ltr';
  const { length } = words.filter((word) => RIGHT_TO_LEFT.test(word));
  return RIGHT_TO_LEFT.test(words[0]) || 2 * length >= words.length ? 'rtl' : 'ltr';
}
