import type { Line } from '#paste/text.ts';
import { LANGUAGES, type Language } from './known-programs.ts';

/** Call of each language that truncates a file in order to write it. */
const OVERWRITES: readonly (readonly [Language, RegExp])[] = [
  ['Node', /\bwriteFile(?:Sync)?\(/],
  ['Go', /\b(?:os|ioutil)\.(?:WriteFile|Create)\(/],
  ['Rust', /\b(?:fs::write|File::create)\(/],
  ['Java', /\bFiles\.write(?:String)?\(/],
  ['PHP', /\bfile_put_contents\(|\bfopen\(\$.*, *['"]w[b+]*['"]/],
  ['C', /\bfopen\(.*, *"w[b+]*"/],
  ['Python', /(?<!\w\.)\bopen\(.*, *(?:mode *= *)?['"]w[bt+]*['"]|\.write_(?:text|bytes)\(/],
];

/** Words of code that does more than truncate and write, or writes to a temporary file. */
const FURTHER_STEP =
  /fsync|fdatasync|sync_(?:all|data)|\b(?:O_)?D?SYNC|\.force\(|rename|os\.replace|\bmove|atomic|append|flags?:|flush *:|CREATE_NEW|OpenOption|, *WRITE\b|\(fd\b|te?mp(?!l)/i;

const LANGUAGE_WORDS: Partial<Record<Language, RegExp>> = {
  Node: /\b(?:node(?:\.?js)?|javascript|typescript|electron)\b/i,
  Go: /\b(?:Go|[Gg]olang)\b/,
  C: /\bC\b(?![#:+])/,
  Shell: /\b(?:shell|bash|sh)\b/i,
};

const MAX_CODE_LINE_LENGTH = 500;

export const findOverwrite = ({ text }: Line): Language | undefined =>
  text.length > MAX_CODE_LINE_LENGTH
    ? undefined
    : OVERWRITES.find(([, call]) => call.test(text))?.[0];

export const hasFurtherStep = ({ text }: Line): boolean => FURTHER_STEP.test(text);

/** Tests for a description such as “my settings file was empty after a crash”. */
export const isIncident = ({ text }: Line): boolean =>
  text.length <= MAX_CODE_LINE_LENGTH &&
  [
    /\b(?:files?|settings|config\w*|json)\b/i,
    /\b(?:empty|(?:0|zero)[ -](?:bytes?|length)|zeroe?s)\b/i,
    /\b(?:crash\w*|power|reboot\w*)\b/i,
  ].every((words) => words.test(text));

export const findLanguage = (text: string): Language | undefined =>
  LANGUAGES.find(
    (name) =>
      name.toLowerCase() === text.toLowerCase() ||
      (LANGUAGE_WORDS[name] ?? new RegExp(`\\b${name}\\b`, 'i')).test(text),
  );
