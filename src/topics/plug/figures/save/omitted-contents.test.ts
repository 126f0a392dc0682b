import { expect, test } from 'vitest';
import { toSave } from '../../engine/examples.ts';
import { saveEngine } from '../../engine/save.ts';
import { listOmittedContents } from './omitted-contents.ts';

test('ext4 can leave zeros after a rename, until the data is written back', () => {
  const config = { ...toSave(['open-tmp', 'write-tmp', 'rename']), fileSystem: 'ext4' } as const;
  const renamed = { ...saveEngine.init(config, 1), callCount: 3 };
  expect(listOmittedContents(renamed)).toContain('00');
  const { state } = saveEngine.step(renamed, { type: 'write-back', inode: 1, part: 'block-1' });
  expect(listOmittedContents(state)).toEqual(['oo', 'nn']);
});
