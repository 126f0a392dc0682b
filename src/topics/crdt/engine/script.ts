import { type Algorithm, countVisibleIn, getText } from './algorithm.ts';
import { createNetwork, deleteAt, insertAfter, insertAt, type Network, send } from './replica.ts';

/**
 * Position of an edit: a visible index, or the end of a substring that occurs exactly once. After
 * an interleaved merge an index means another position in each algorithm; an intact substring does
 * not.
 */
export type ScriptPosition = number | { readonly after: string };

/** Edit or delivery, independent of the algorithm. Replicas are identified by name. */
export type ScriptStep =
  | { readonly replica: string; readonly at: ScriptPosition; readonly insert: string }
  | { readonly replica: string; readonly at: ScriptPosition; readonly delete: number }
  | {
      readonly replica: string;
      readonly at: ScriptPosition;
      readonly type: string;
      /**
       * Marks `type` as typed in reverse: the last character first, each before the previous one.
       */
      readonly backward: true;
    }
  /** Delivers to the second replica every operation that the first has and the second lacks. */
  | { readonly send: readonly [string, string] }
  /** Like `send`, in both directions. */
  | { readonly sync: readonly [string, string] };

export interface Script {
  /** Replica names, lowest ID first. */
  readonly replicas: readonly string[];
  readonly steps: readonly ScriptStep[];
}

/** Created lazily, since that blocks a page for some 20 ms. */
let segmenter: Intl.Segmenter | undefined;

/** Splits a text into graphemes, so that an emoji stays whole. */
export function splitGraphemes(text: string): readonly string[] {
  if (/^[ -~\n]*$/.test(text)) return [...text];
  segmenter ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Replicas that a script can edit, by their indexes. An edit throws if `at` is out of range. */
export interface ScriptTarget {
  getText(r: number): string;
  /** Counts the elements that begin in the first `length` code units of the text. */
  countIn(r: number, length: number): number;
  insert(r: number, at: number, grapheme: string): void;
  delete(r: number, at: number): void;
  send(from: number, to: number): void;
}

/** Applies every step. Errors name the step, from 1. */
export function playScript({ replicas, steps }: Script, target: ScriptTarget): void {
  for (const [index, step] of steps.entries()) {
    try {
      applyStep(target, replicas, step);
    } catch (error) {
      throw new Error(`Step ${index + 1}: ${error instanceof Error ? error.message : error}`);
    }
  }
}

/** Returns the network after the last step. */
export function runScript(algorithm: Algorithm, script: Script): Network {
  let network = createNetwork(algorithm, script.replicas.length);
  playScript(script, {
    getText: (r) => getText(network.replicas[r]!.doc),
    countIn: (r, length) => countVisibleIn(network.replicas[r]!.doc, length),
    insert(r, at, grapheme) {
      network = insertAt(network, r, at, grapheme);
    },
    delete(r, at) {
      network = deleteAt(network, r, at);
    },
    send(from, to) {
      network = send(network, from, to);
    },
  });
  return network;
}

function applyStep(target: ScriptTarget, names: readonly string[], step: ScriptStep): void {
  const getReplicaIndex = (name: string) => {
    const r = names.indexOf(name);
    if (r < 0) throw new Error(`There is no replica ${name}; there are ${names.join(', ')}.`);
    return r;
  };
  if (!('replica' in step)) {
    const [from, to] = ('send' in step ? step.send : step.sync).map(getReplicaIndex);
    target.send(from!, to!);
    if ('sync' in step) target.send(to!, from!);
    return;
  }
  const r = getReplicaIndex(step.replica);
  const at = typeof step.at === 'number' ? step.at : findEnd(target, r, step.at.after);
  if ('insert' in step) {
    for (const [i, value] of splitGraphemes(step.insert).entries()) target.insert(r, at + i, value);
  } else if ('type' in step) {
    for (const value of splitGraphemes(step.type).toReversed()) target.insert(r, at, value);
  } else {
    for (let i = 0; i < step.delete; i++) target.delete(r, at);
  }
}

/** Inserts a text at replica `r`, each grapheme after the previous one. */
export function typeForward(network: Network, r: number, at: number, text: string): Network {
  let after = network;
  splitGraphemes(text).forEach((value, i) => {
    if (i === 0) after = insertAt(after, r, at, value);
    else {
      const { log } = after.replicas[r]!;
      after = insertAfter(after, r, log.at(-1)!.operation.id, value);
    }
  });
  return after;
}

/** Returns the visible index after the only occurrence of `part` in the text of replica `r`. */
function findEnd(target: ScriptTarget, r: number, part: string): number {
  const text = target.getText(r);
  const start = text.indexOf(part);
  if (start < 0 || text.indexOf(part, start + 1) >= 0) {
    throw new Error(`“${part}” must occur exactly once, and the text is “${text}”.`);
  }
  return target.countIn(r, start + part.length);
}
