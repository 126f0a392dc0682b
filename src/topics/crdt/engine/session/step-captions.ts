import {
  type Algorithm,
  type Doc,
  type Id,
  type InsertStep,
  isSameId,
  type ListElement,
} from '../algorithm.ts';
import { findElement } from './references.ts';

const MAX_QUOTE_LENGTH = 60;

/** Quotes a text on one line, truncated; a lone space or line break is named instead. */
export function quote(text: string): string {
  if (text === ' ') return 'a space';
  if (text === '\n') return 'a line break';
  const line = text
    .replace(/^\n+|\n+$/g, '')
    .replaceAll('\n', ' / ')
    .replace(/^\s+|\s+$/g, '\u00a0');
  return `“${line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH).trimEnd()}…` : line}”`;
}

/** Like `quote`, without an article, for use after a possessive. */
export const formatCharacter = (text: string): string =>
  text === ' ' ? 'space' : text === '\n' ? 'line break' : quote(text);

export interface StepContext {
  readonly algorithm: Algorithm;
  readonly insert: ListElement;
  /** Document after the insertion. */
  readonly doc: Doc;
  readonly step: InsertStep;
  /** Returns the initial of an ID's author. */
  readonly formatId: (id: Id) => string;
}

/** Describes one step in a phrase that follows the algorithm’s name. */
export function describeStep(context: StepContext): string {
  const { step, doc, algorithm } = context;
  const formatElement = (id: Id | null, none: string) =>
    id === null ? none : quote(findElement(doc, id)?.value ?? '');
  switch (step.kind) {
    case 'left-origin':
      return `the left origin is ${formatElement(step.id, 'the start')}`;
    case 'right-origin':
      return `the right origin is ${formatElement(step.id, 'the end')}`;
    case 'choose-side':
      if (step.existingRightChild) {
        return `${formatElement(step.existingRightChild, '')} is on the right of ${formatElement(context.insert.leftOrigin, 'the start')} already, so it goes to the left of ${formatElement(step.parent, 'the end')}`;
      }
      return algorithm.id === 'causal-tree'
        ? `the parent is ${formatElement(step.parent, 'the start')}`
        : `nothing is on the right of ${formatElement(step.parent, 'the start')} yet, so it goes there`;
    case 'attach':
      return describeAttach(context, formatElement);
    case 'settle':
      return describeSettle(context, formatElement);
    case 'traverse':
      return algorithm.id === 'causal-tree'
        ? 'the text is read again, each parent before its children'
        : 'the text is read again: left children, the letter, right children';
    case 'compare':
      return describeComparison(context, step).join(' ');
  }
}

type ElementFormatter = (id: Id | null, none: string) => string;

function describeAttach({ algorithm, step }: StepContext, formatElement: ElementFormatter): string {
  if (step.kind !== 'attach') return '';
  const { parent, side } = step;
  if (algorithm.id === 'causal-tree') return `a child of ${formatElement(parent, 'the start')}`;
  return `a ${side} child of ${formatElement(parent, side === 'left' ? 'the end' : 'the start')}`;
}

function describeSettle(context: StepContext, formatElement: ElementFormatter): string {
  const { algorithm, insert } = context;
  if (!algorithm.isTree) return 'it stands in its place';
  const attached = describeAttach(
    { ...context, step: { kind: 'attach', parent: insert.parent, side: insert.side } },
    formatElement,
  );
  const { index } = context.step as Extract<InsertStep, { kind: 'settle' }>;
  const { parent, side, id } = insert;
  const siblings = context.doc.filter(
    (other) => isSameId(other.parent, parent) && other.side === side && !isSameId(other.id, id),
  );
  if (siblings.length === 0) return `${attached}, with no sibling to compare with`;
  return `${attached}, ${index === 0 ? 'before' : 'behind'} ${index > 0 && index < siblings.length ? 'some of ' : ''}its siblings`;
}

type CompareStep = Extract<InsertStep, { kind: 'compare' }>;

/**
 * A comparison in up to three short lines: what is compared, what decides, and what
 * comes of it.
 */
export function describeComparison(
  { algorithm, insert, doc, formatId }: StepContext,
  { with: other, rule, outcome }: CompareStep,
): readonly string[] {
  const sibling = findElement(doc, other)!;
  const [mine, theirs] = [quote(insert.value), quote(sibling.value)];
  const end =
    outcome === 'undecided'
      ? `${theirs} is passed for now`
      : `${mine} goes ${outcome === 'before' ? 'before' : 'behind'} ${theirs}`;
  const ids = (sign: string) => `id ${formatId(insert.id)} ${sign} ${formatId(sibling.id)}`;
  const higher = insert.id.replica > sibling.id.replica;
  switch (rule) {
    case 'timestamp':
      return [
        `time ${insert.time} ${insert.time > sibling.time ? '>' : '<'} ${sibling.time}:`,
        end,
      ];
    case 'replica': {
      const timed = algorithm.id === 'causal-tree' || algorithm.id === 'rga';
      const tie = timed ? [`time ${insert.time} = ${sibling.time}, a tie;`] : [];
      return [...tie, `${ids(higher ? '>' : '<')}:`, end];
    }
    case 'right-origin': {
      const later = hasLaterRightOrigin(doc, insert, sibling);
      if (!algorithm.isTree) return ['the right origins differ:', end];
      return [`its right origin is ${later ? 'behind' : 'before'} ${theirs}’s:`, end];
    }
    case 'outside':
      return [`${theirs} was typed further left:`, end];
    case 'inside':
      return [`${theirs} was typed behind what was passed:`, end];
  }
}

function hasLaterRightOrigin(doc: Doc, a: ListElement, b: ListElement): boolean {
  const place = (id: Id | null) =>
    id === null
      ? doc.length
      : doc.findIndex((e) => e.id.replica === id.replica && e.id.counter === id.counter);
  return place(a.rightOrigin) > place(b.rightOrigin);
}
