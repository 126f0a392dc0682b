import type { TextKind } from '#paste/kind.ts';

const kinds: readonly TextKind[] = [
  {
    id: 'plug',
    order: 90,
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'strace, code that saves',
    question: 'Why was my file empty after a crash?',
    highlight: 'O_TRUNC',
    wraps: true,
    sample: `openat(AT_FDCWD, "settings.json", O_WRONLY|O_CREAT|O_TRUNC, 0666) = 3
write(3, "{}", 2) = 2
close(3) = 0`,
    loadGrammar: async () => (await import('./grammar.ts')).reading,
  },
];

export default kinds;
