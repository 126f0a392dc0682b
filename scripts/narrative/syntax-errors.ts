import { relative } from 'node:path';
import type { satteri } from '@astrojs/markdown-satteri';
import { SourceError } from '#site/content/source-error.ts';
import { getPlace, listDeclaredWords, listNodes, type TreeNode } from './tree.ts';

type Processor = ReturnType<typeof satteri>;

const ESCAPE_HINT = 'In text, write < as \\< and { as \\{, or put them between backticks.';

/** Throws for text such as `{a, b}` or `{1, 2}`, which MDX would run as JavaScript. */
export function checkBraces(root: TreeNode): void {
  const known = ['frontmatter', 'props', 'new', ...listDeclaredWords(root)];
  for (const node of listNodes(root).filter(({ type }) => /^mdx\w+Expression$/.test(type))) {
    const [word] = /^(?:[a-z]\w*|\d+,)/i.exec(node.value!.trim()) ?? [];
    if (word && !known.includes(word) && !(word in globalThis))
      throw new SourceError(
        getPlace(node),
        `“{${node.value}}” is read as JavaScript. ${ESCAPE_HINT}`,
      );
  }
}

function explainError(error: unknown, path: string): unknown {
  const [, line, problem] = /^(\d+):\d+: (.*)/s.exec((error as Error).message) ?? [];
  if (!line) return error;
  const place = `${relative('.', path).replaceAll('\\', '/')}:${line}`;
  return new SourceError(
    place,
    `This is not valid MDX. ${ESCAPE_HINT} The parser reports: ${problem}`,
  );
}

/** Adds the file and the usual remedy to the errors of the MDX parser, which runs before any plugin. */
export const withSyntaxHints = (processor: Processor): Processor => ({
  ...processor,
  async createMdxRenderer(...options) {
    const renderer = await processor.createMdxRenderer!(...options);
    return {
      ...renderer,
      async process(content, path, frontmatter) {
        try {
          return await renderer.process(content, path, frontmatter);
        } catch (error) {
          throw explainError(error, path);
        }
      },
    };
  },
});
