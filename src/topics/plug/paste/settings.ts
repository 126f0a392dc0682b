import type { Line } from '#paste/text.ts';

/** Line by which a reader adds a fact or makes a choice: `existed: no`. */
const SETTING = /^\s*(file|existed|cwd|descriptor \d+|language|program|calls|disk): *(\S.*)$/i;

export type Settings = ReadonlyMap<string, string>;

export function parseSetting({ text }: Line): readonly [key: string, value: string] | null {
  const match = SETTING.exec(text);
  return match && [match[1]!.toLowerCase(), match[2]!];
}

/** Collects the settings of a text. The last of a key counts. */
export const parseSettings = (lines: readonly Line[]): Settings =>
  new Map(lines.map(parseSetting).filter((setting) => setting !== null));
