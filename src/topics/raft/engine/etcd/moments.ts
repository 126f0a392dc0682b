import type { SlicedTask } from '../../../../lab/slices.ts';
import type { BrokenRule } from '../types.ts';
import { type Glance, glance } from './glance.ts';
import type { World } from './play.ts';
import { replay } from './replay.ts';
import type { Directive } from './script.ts';
import type { Message } from './types.ts';

/** Where a recorded run and ours go two ways. */
export interface Parting {
  /** Of the file, from 1 on. */
  readonly line: number;
  /** Or the event, and whose it is. */
  readonly command: string;
  readonly expected: readonly string[];
  readonly found: readonly string[];
}

/** One thing that happened in a run, and how all stood after it. */
export interface Moment {
  readonly line: number;
  /** In plain words: what was done, or by which rule a message was answered. */
  readonly words: string;
  readonly taken: Message | null;
  /** Whether the answer to it is no. */
  readonly refused: boolean;
  readonly nodes: readonly Glance[];
  /** The same for all moments of one command. */
  readonly part: number;
}

/** A recorded run, as it goes here. */
export interface Run {
  readonly moments: readonly Moment[];
  /** Commands or events that were compared. */
  readonly compared: number;
  readonly partings: readonly Parting[];
}

const DONE: Readonly<Record<string, (directive: Directive) => string>> = {
  campaign: ({ words: [id] }) => `The timer of S${id} runs out, and it stands.`,
  propose: ({ words: [id, data] }) => `A client writes ${data ?? 'nothing'} at S${id}.`,
  'propose-conf-change': ({ words: [id], input }) =>
    `S${id} is asked to change the members: ${input.join(' ') || 'leave the joint configuration'}.`,
  'tick-heartbeat': ({ words: [id] }) => `The clock of S${id} goes on by one tick.`,
  'tick-election': ({ words: [id] }) => `The clock of S${id} goes on by a whole election timeout.`,
  'forget-leader': ({ words: [id] }) => `S${id} is told to forget who leads.`,
  'report-unreachable': ({ words: [id, other] }) =>
    `S${id} learns that S${other} cannot be reached.`,
  'transfer-leadership': ({ options }) =>
    `S${options.from?.[0]} is asked to hand over to S${options.to?.[0]}.`,
  'add-nodes': ({ words: [count] }) =>
    `${count} ${count === '1' ? 'server begins' : 'servers begin'}.`,
};

/** What a command did, message by message. */
export function momentsOf(directive: Directive, world: World, part: number): readonly Moment[] {
  const { line, command } = directive;
  if (world.heard.length > 0) {
    return world.heard.map(({ nodes, taken, refused, why, error }) => ({
      ...{ line, part, nodes, taken, refused },
      words: error ?? why,
    }));
  }
  const words = DONE[command]?.(directive);
  return words
    ? [{ line, part, words, taken: null, refused: false, nodes: world.nodes.map(glance) }]
    : [];
}

/** A scripted run, compared command by command with what it says. */
export function* scriptRun(source: string, broken: BrokenRule | null): SlicedTask<number, Run> {
  const moments: Moment[] = [];
  const partings: Parting[] = [];
  let compared = 0;
  for (const played of replay(source, broken)) {
    const { line, command, expected, found, same, world } = played;
    moments.push(...momentsOf(played, world, compared));
    if (!same) partings.push({ line, command, expected, found });
    compared += 1;
    yield compared;
  }
  return { moments, compared, partings };
}
