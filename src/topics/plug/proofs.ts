import type { Proof } from '#core/comparison.ts';
import { databaseProofs } from './compared/database-proofs.ts';
import {
  FIRST_RECORDING,
  GIT,
  RECORDER_LINK,
  SECOND_RECORDING,
  SLOW_DISK,
  SQLITE,
} from './compared/linux-recording.ts';

const LINUX: Omit<Proof, 'id' | 'comparisonFiles' | 'figures' | 'summary' | 'title'> = {
  method:
    'A small virtual machine saved a file f in many ways, each on a disk of its own, and every write and flush that reached that disk was recorded. The record was cut, the journal replayed, and the files read. A disk counts only if our rules allow it. They allow more disks than were seen, and a disk that is missing here may still be possible.',
  inputHeading: 'The program',
  referenceHeading: 'What Linux left',
  engineHeading: 'Of those, what our rules allow',
  command: 'npx vitest run src/topics/plug/engine/compared.test.ts',
  recording: FIRST_RECORDING,
};

export const proofs: readonly Proof[] = [
  {
    ...LINUX,
    id: 'ext4',
    comparisonFiles: ['ext4'],
    figures: ['Save'],
    summary: 'disks that Linux 6.1 left are among ours',
    title: 'What a cut leaves: ext4 and our rules',
    method: `${LINUX.method} Five programs ran with other mount options, and are held against the rules for any disk. A later recording, on a slower disk, found one outcome that our rules for ext4 miss: see below.`,
    appendices: [{ ...SLOW_DISK, link: RECORDER_LINK }, GIT, SQLITE],
  },
  {
    ...LINUX,
    id: 'xfs',
    comparisonFiles: ['xfs'],
    figures: ['Stranger'],
    summary: 'disks that XFS left are among ours',
    title: 'What a cut leaves: XFS and our rules',
    appendices: [
      {
        title: 'More disks',
        text: 'These few disks were cut in order only, with no write left out, and the moment of each cut was not kept. A later recording has both.',
        link: RECORDER_LINK,
      },
    ],
  },
  {
    ...LINUX,
    id: 'recorder',
    comparisonFiles: ['recorder-ext4', 'recorder-xfs'],
    figures: [],
    summary: 'disks of a second recording of ext4 and XFS are among ours',
    title: 'What a cut leaves: a recording you can repeat',
    method: `${LINUX.method} One program left a file of zeros that our rules for ext4 miss: see the last rows for ext4.`,
    command: 'npx vitest run src/topics/plug/engine/recording.test.ts',
    recording: SECOND_RECORDING,
    appendices: [SLOW_DISK],
  },
  ...databaseProofs,
];
