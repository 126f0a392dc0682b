import type { TextKind } from '#paste/kind.ts';

const kinds: readonly TextKind[] = [
  {
    id: 'isolation',
    order: 40,
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'SQL',
    question: 'Do two of these collide?',
    highlight: 'SELECT stock',
    hasCommonKeywords: true,
    sample: `BEGIN;
SELECT stock FROM items WHERE id = 7;
-- if stock > 0:
UPDATE items SET stock = stock - 1 WHERE id = 7;
COMMIT;`,
    loadGrammar: async () => (await import('./grammar.ts')).reading,
  },
];

export default kinds;
