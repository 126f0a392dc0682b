import type { Choice } from '#paste/reading.ts';
import type { Line as TextLine } from '#paste/text.ts';
import { findOverride, OVERRIDES, setOverride } from './handler-text.ts';

/** Answers to choices, which stand in the text as lines `key: value`. */

export type Settings = ReadonlyMap<string, string>;

export const INDEX_KEY = 'unique index';
const SETTING = new RegExp(
  `^(?:(meaning of ".*"(?: \\(\\d+\\))?): (${Object.keys(OVERRIDES).join('|')})|(${INDEX_KEY}): (yes|no))$`,
);

export const isSetting = ({ text }: TextLine): boolean => SETTING.test(text.trim());

export const parseSettings = (lines: readonly TextLine[]): Settings =>
  new Map(
    lines.filter(isSetting).map(({ text }) => {
      const [key, value] = SETTING.exec(text.trim())!.slice(1).filter(Boolean);
      return [key!, value!];
    }),
  );

/** Returns the key for a line or phrase. It quotes the text, since edits shift line numbers. */
export const getMeaningKey = (text: string): string =>
  `meaning of "${setOverride(text, '').trim().replace(/\s+/g, ' ')}"`;

/** Returns the keys by line number. The key of a repeated line has an ordinal. */
export function getLineKeys(lines: readonly TextLine[]): ReadonlyMap<number, string> {
  const counts = new Map<string, number>();
  return new Map(
    lines.map(({ number, text }) => {
      const key = getMeaningKey(text);
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      return [number, count > 1 ? `${key} (${count})` : key];
    }),
  );
}

/** Turns settings into overrides, on the lines that have none. */
export function applySettings(lines: readonly TextLine[], settings: Settings): readonly TextLine[] {
  const keys = getLineKeys(lines);
  return lines.map((line) => {
    const name = settings.get(keys.get(line.number)!);
    return name && !findOverride(line.text)
      ? { ...line, text: setOverride(line.text, name) }
      : line;
  });
}

export const askForIndex = (place: string, settings: Settings): Choice => ({
  question: `Does a unique index cover what ${place} looks for?`,
  key: INDEX_KEY,
  values: ['yes', 'no'],
  selected: settings.get(INDEX_KEY) ?? null,
});
