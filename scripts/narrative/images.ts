import { statSync } from 'node:fs';
import { posix } from 'node:path';
import { SourceError } from '#site/content/source-error.ts';
import { getPlace, listNodes, type TreeNode } from './tree.ts';

/**
 * Throws unless each image is a file with a relative path. The built site's content security policy
 * blocks other hosts, and an absolute path would lack the site's base.
 */
export function checkImages(root: TreeNode, file: string): void {
  const folder = posix.dirname(file);
  for (const image of listNodes(root).filter(({ tagName }) => tagName === 'img')) {
    const path = decodeURI(String(image.properties?.src ?? ''));
    if (path.startsWith('data:')) continue;
    const isRelative = !URL.canParse(path) && !path.startsWith('/');
    if (isRelative && statSync(posix.join(folder, path), { throwIfNoEntry: false })?.isFile())
      continue;
    const problem = isRelative ? 'does not exist' : 'needs a relative path';
    throw new SourceError(
      getPlace(image),
      `The image “${path}” ${problem}. Save it in ${folder}/, and write its path as in ./diagram.png.`,
    );
  }
}
