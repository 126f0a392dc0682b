import { runToEnd } from '#core/slices.ts';
import { type LogEvent, parseLogSliced } from '../log.ts';
import { type Manifest, scanManifest } from '../manifest.ts';

/** The events of a LOG, or of LOG.old and the LOG behind it. */
export const parseLog = (text: string): readonly LogEvent[] =>
  runToEnd(parseLogSliced(text)).events;

export const readManifest = (file: string, bytes: Uint8Array): Manifest =>
  runToEnd(scanManifest(file, bytes));
