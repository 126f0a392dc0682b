/** English function words, and the words with which people phrase a request. */
const STOP_WORDS = new Set(
  `a about after again all also although always am an and any are as at be because become becomes
  been being between but by can cannot cant could did didnt do does doesnt doing dont during each
  even every everything explain for from get gets getting got had has have having he help her here
  his how i if im in into is isnt it its just learn me more much my no nor not of on one or our out
  over please really said says she should so some something sometimes still suddenly than that the
  their them then there these they this those though to too understand until up us very want was
  wasnt we went were what whats when where whether which while who why will with without wont would
  you your`.split(/\s+/),
);

/** Base forms that no suffix rule gives. */
const IRREGULAR_FORMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    came: 'come',
    held: 'hold',
    kept: 'keep',
    loss: 'lose',
    lost: 'lose',
    paid: 'pay',
    ran: 'run',
    sent: 'send',
    sold: 'sell',
    written: 'write',
    wrote: 'write',
  }),
);

/** Splits a text into lowercase words of letters and digits. */
export const splitWords = (text: string): string[] =>
  text
    .toLowerCase()
    .replaceAll(/['’]/g, '')
    .match(/[\p{L}\p{N}]+/gu) ?? [];

export const toBaseForm = (word: string): string => IRREGULAR_FORMS.get(word) ?? word;

/** Reduces inflections of a lowercase English word to one stem, which need not be a word. */
export function toStem(word: string): string {
  return toBaseForm(word)
    .replace(/(?<=..)ie[sd]$/, 'y')
    .replace(/(?<=..[^su])s$/, '')
    .replace(/(?<=...)is(?=ab|ation)/, 'iz')
    .replace(/(?<=...)bility$/, 'ble')
    .replace(/(?<=.{5})enc[ey]$/, 'ent')
    .replace(/(?<=...)(ing|ed)$|(?<=.{4}t)ion$/, '')
    .replace(/(?<=...)e$/, '')
    .replace(/(?<=..)([a-z])\1$/, '$1');
}

/** Word of a query or a phrase. */
export interface Term {
  readonly word: string;
  readonly stem: string;
}

/** Returns a text's distinct terms, without stop words unless it has no others. */
export function parseTerms(text: string): readonly Term[] {
  const words = splitWords(text);
  const contentWords = words.filter((word) => !STOP_WORDS.has(word));
  const terms = (contentWords.length > 0 ? contentWords : words).map((word) => ({
    word,
    stem: toStem(word),
  }));
  return terms.filter(({ stem }, at) => terms.findIndex((term) => term.stem === stem) === at);
}
