import type { Row } from './rows.ts';

/**
 * Lists the names by which an article marks a run: `apples` in every tree, and `apples in Fugue` in
 * the tree with that title.
 */
export function nameRun({ text }: Row, title: string): string {
  const name = (text.body + text.last).replaceAll(',', '').trim();
  return name && `${name}, ${name} in ${title}`;
}
