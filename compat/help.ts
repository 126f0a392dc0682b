/** Commands that belong to no topic. Their flags are read from their help. */
export const TOP_LEVEL_COMMANDS: readonly string[] = [
  'list',
  'run',
  'explore',
  'open',
  'read',
  'serve',
  'export',
];

/** Parses a command's help into `file --as=kind`; `null` if the help is not that command's. */
export function parseSignature(name: string, help: string): string | null {
  const usage = new RegExp(`^Usage: lab ${name} (?:\\[options\\])?(.*)`).exec(help);
  if (!usage) return null;
  const flags = [...help.matchAll(/^ {2}(--[\w-]+)(?: <(\w+)>)?/gm)].map(([, flag, value]) =>
    value ? `${flag}=${value}` : flag,
  );
  return [usage[1]!.replaceAll(/[<>]/g, '').trim(), ...flags].join(' ');
}
