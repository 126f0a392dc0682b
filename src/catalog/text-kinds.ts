import type { TextKind } from '#paste/kind.ts';
import { importDefaults, type Modules } from './discover.ts';

/** Kind of text with the ID of its topic, which is `pieces` for a piece. */
export interface ListedTextKind extends TextKind {
  readonly topic: string;
}

const ofTopics: Modules<readonly TextKind[]> = import.meta.env
  ? import.meta.glob('../topics/*/paste/kind.ts', { eager: true, import: 'default' })
  : await importDefaults('../topics/*/paste/kind.ts');
const ofPieces: Modules<readonly TextKind[]> = import.meta.env
  ? import.meta.glob('../pieces/*/*/paste/kind.ts', { eager: true, import: 'default' })
  : await importDefaults('../pieces/*/*/paste/kind.ts');

const getOrder = ({ order }: TextKind): number => order ?? Number.MAX_SAFE_INTEGER;

/** All kinds of pasted text in order. Their grammars are loaded on demand. */
export const TEXT_KINDS: readonly ListedTextKind[] = Object.entries({ ...ofTopics, ...ofPieces })
  .flatMap(([path, kinds]) => {
    const topic = path in ofPieces ? 'pieces' : path.split('/')[2]!;
    return kinds.map((kind) => ({ ...kind, topic }));
  })
  .sort((a, b) => getOrder(a) - getOrder(b) || (a.id < b.id ? -1 : 1));
