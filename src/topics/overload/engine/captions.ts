import { formatInteger } from '#core/format.ts';
import { LEVERS } from './levers.ts';
import { countRecentAnswers, getContents } from './measure.ts';
import type { LaneEvent, TryEvent } from './moments.ts';
import { formatSeconds } from './presets.ts';
import type { Trace } from './trace.ts';

/** Part of a frame's state that captions need. */
interface Instant {
  readonly traces: readonly Trace[];
  readonly now: number;
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth'];

const nameServer = ({ traces }: Instant, lane: number): string =>
  traces.length === 1 ? 'The server' : `The ${lane === 0 ? 'upper' : 'lower'} one`;

/** Describes a server's last second and its queue. */
function describeLane(instant: Instant, lane: number): string {
  const trace = instant.traces[lane]!;
  const answers = countRecentAnswers(trace, instant.now);
  const { queued } = getContents(trace, instant.now);
  const line = queued.length === 0 ? 'no line' : `${formatInteger(queued.length)} in line`;
  return `${nameServer(instant, lane)} answered ${answers === 0 ? 'nobody' : formatInteger(answers)}, and has ${line}.`;
}

function describeTry(
  { kind, request, try: number }: TryEvent,
  events: readonly LaneEvent[],
): string {
  const caller = `caller ${request + 1}`;
  const nth = `${ORDINALS[number - 1] ?? `${number}th`} try`;
  const hasEvent = (other: TryEvent['kind']) =>
    events.some((event) => event.kind === other && event.request === request);
  return {
    send: `${caller} ${number === 1 ? 'comes' : `sends a ${nth}`}, and ${hasEvent('start') ? 'finds a free worker' : 'joins the line'}`,
    start: `a worker takes the ${nth} of ${caller}`,
    answer: `${caller} is answered${number > 1 ? `, at the ${nth}` : ''}`,
    waste: `the ${nth} of ${caller} is finished, and nobody waits for it`,
    abandon: `${caller} gives up on the ${nth}${hasEvent('send') ? ', and sends another' : ''}`,
    refuse: `the ${nth} of ${caller} is refused`,
  }[kind];
}

/** Kinds of event by descending interest. */
const TRY_PRIORITY = ['abandon', 'waste', 'refuse', 'answer', 'send', 'start'] as const;

/** Returns the general caption of a moment: its most notable event, or the summary of a second. */
export function captionMoment(instant: Instant, events: readonly LaneEvent[]): string {
  const { traces, now } = instant;
  if (events.length === 0) return 'Nobody has come yet.';
  const stops = events.filter((event) => event.kind === 'stop');
  if (stops.length > 1)
    return `Both stop, for ${stops.map(({ duration }) => formatSeconds(duration)).join(' and ')}. Callers keep coming.`;
  for (const event of events) {
    if (event.kind === 'lever') return LEVERS[event.lever].caption;
    if (event.kind === 'stop')
      return `${nameServer(instant, event.lane)} stops for ${formatSeconds(event.duration)}. Callers keep coming.`;
    if (event.kind !== 'wake') continue;
    const { queued } = getContents(traces[event.lane]!, now);
    return `${nameServer(instant, event.lane)} works again, and has ${queued.length} in line.`;
  }
  if (events.some(({ kind }) => kind === 'tick'))
    return `Second ${Math.round(now / 1000)}. ${traces.map((_, lane) => describeLane(instant, lane)).join(' ')}`;
  const tries = events.filter((event) => 'try' in event);
  const main = TRY_PRIORITY.flatMap((kind) => tries.filter((event) => event.kind === kind))[0]!;
  const inLane = tries.filter(({ lane }) => lane === main.lane);
  const place = traces.length === 1 ? '' : main.lane === 0 ? ', above,' : ', below,';
  return `At ${formatSeconds(now, 2)}${place} ${describeTry(main, inLane)}.`;
}
