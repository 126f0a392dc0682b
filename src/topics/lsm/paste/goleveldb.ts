import { formatCount } from '#core/format.ts';
import { formatDuration, parseGoDuration } from './format.ts';
import { createContent, type LineContent } from './line-content.ts';

/** Time of the day, and the part of goleveldb that writes. */
const LINE =
  /(?:^|[ :])(\d\d):(\d\d):(\d\d\.\d{6}) ((?:db|journal|log|manifest|memdb|session|table|version)@\w+ .*)$/;
const BARE_MESSAGE = /\b(?:db@write was delayed|(?:memdb|table)@\w+ error) .*/;
const DATE_HEADER = /^=+ \w{3} \d{1,2}, \d{4} \(\w+\) =+$/;
const PAUSED =
  /(?:DelayN|WriteDelayCount):(\d+) (?:Delay|WriteDelayDuration):(\S+) (?:Write)?Paused:(true|false)/;
const INPUTS = /table@compaction L(\d+)·(\d+) -> L(\d+)·(\d+)/;

/**
 * Parses a line of goleveldb's log. `at` is in microseconds since midnight, as lines have no date.
 */
export function parseGoLevelDBLine(
  text: string,
): { readonly at: number | null; readonly content: LineContent } | null {
  const paused = PAUSED.exec(text);
  if (paused) return { at: null, content: parseWriteDelayStats(paused) };
  if (DATE_HEADER.test(text)) return { at: null, content: createContent('goleveldb', 'the date') };
  const [, hours, minutes, seconds, body = ''] = LINE.exec(text) ?? [];
  if (!hours) {
    const [message] = BARE_MESSAGE.exec(text) ?? [];
    return message ? { at: null, content: parseBody(message) } : null;
  }
  const at = (Number(hours) * 60 + Number(minutes)) * 6e7 + Math.round(Number(seconds) * 1e6);
  return { at, content: parseBody(body) };
}

function parseWriteDelayStats([, count, time = '', paused]: RegExpExecArray): LineContent {
  const isPaused = paused === 'true';
  const delayed =
    count === '0'
      ? ''
      : `, and ${formatCount(Number(count), 'write was', 'writes were')} delayed before`;
  const meaning = `${isPaused ? 'a' : 'no'} write is stalled now${delayed}`;
  return createContent('goleveldb', meaning, {
    kind: 'paused',
    count: Number(count),
    time,
    isPaused,
  });
}

function parseBody(body: string): LineContent {
  const time = / T·(\S+)/.exec(body)?.[1] ?? '';
  if (/\berror\b|no space left/i.test(body)) {
    const isDiskFull = /no space left/i.test(body);
    return createContent('goleveldb', 'an error', { kind: 'error', isDiskFull, text: body });
  }
  const delay = /^db@write was delayed N·(\d+)/.exec(body);
  if (delay) {
    const count = Number(delay[1]);
    const meaning = `${count} writes were delayed, ${formatDuration(parseGoDuration(time))} in total`;
    return createContent('goleveldb', meaning, { kind: 'delay', count, time });
  }
  const inputs = INPUTS.exec(body);
  if (inputs) {
    const inputsText = `${formatCount(Number(inputs[2]), 'file')} of level ${inputs[1]} with ${inputs[4]} of level ${inputs[3]}`;
    return createContent('goleveldb', 'a compaction begins', {
      kind: 'start',
      jobKind: 'merge',
      jobId: 'merge',
      inputsText,
    });
  }
  const work = /^(memdb@flush|table@compaction) committed/.exec(body)?.[1];
  if (!work) return createContent('goleveldb', 'about its files');
  const isFlush = work === 'memdb@flush';
  return createContent('goleveldb', isFlush ? 'a flush is done' : 'a compaction is done', {
    kind: 'finish',
    jobKind: isFlush ? 'flush' : 'merge',
    jobId: isFlush ? 'flush' : 'merge',
    micros: parseGoDuration(time),
    fromLevel0: true,
  });
}
