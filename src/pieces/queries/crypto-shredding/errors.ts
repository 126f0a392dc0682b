import type { KnownError } from '#paste/reading.ts';

export default [
  {
    id: 'kms-pending-deletion',
    pattern: /arn:aws:kms:\S{1,150} is pending deletion/,
    severity: 'data loss',
    verdict: 'The master key is scheduled for deletion.',
    cause:
      'KMS refuses to use the key during the waiting period. After that period, all data that depends on it becomes unreadable for good.',
    remedy:
      'If the data is still needed, run aws kms cancel-key-deletion and then aws kms enable-key.',
    source: 'AWS KMS guide, key states',
    examples: [
      'KMSInvalidStateException: arn:aws:kms:us-east-1:111122223333:key/1234abcd is pending deletion.',
    ],
  },
  {
    id: 'cloud-kms-destroyed',
    pattern: /is not enabled, current state is: (?:DESTROYED|DESTROY_SCHEDULED)/,
    severity: 'data loss',
    verdict: 'The key is destroyed or awaiting destruction.',
    cause:
      'Cloud KMS refuses to use this key version. Once it is destroyed, the data that depends on it is unreadable unless the key was imported and you have a copy.',
    remedy:
      'If the state is DESTROY_SCHEDULED and you need the data, restore the version and then enable it.',
    source: 'Google Cloud KMS documentation, key version states',
    examples: [
      'is not enabled, current state is: DESTROYED',
      'is not enabled, current state is: DESTROY_SCHEDULED',
    ],
  },
] satisfies readonly KnownError[];
