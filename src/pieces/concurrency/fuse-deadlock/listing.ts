import type { PieceListing } from '../../kit/listing.ts';

const listing: PieceListing = {
  id: 'fuse-deadlock',
  title: 'A FUSE deadlock and its wait-for graph',
  name: 'FUSE deadlock',
  tagline: 'A deadlock on a lock inside the kernel',
  question: 'A file system daemon takes no locks of its own. Can it still deadlock?',
  description:
    'A FUSE deadlock, step by step: a lookup holds a directory’s lock while it waits for the daemon, and the daemon’s cache invalidation needs that lock.',
  words:
    'FUSE deadlock, uninterruptible sleep, process stuck in D state, fuse_lowlevel_notify_inval_entry, inode lock, ls hangs on a FUSE mount',
  published: '2026-12-28',
  order: 8,
};

export default listing;
