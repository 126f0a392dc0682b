import { type AnyScenario, createScriptedCourse, defineScenario } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { checkedBoard, checkedShape } from './checked.ts';
import { board, commit, copy, lead, stand, vote, write } from './engine/boards.ts';

/** Figure 8 of the paper: an entry of term 1 comes to stand on three of five in term 3. */
const COPIED = [
  ...[stand('A'), vote(1, 'A', 'E', 'D'), lead('A'), write('A')],
  ...[stand('E'), vote(2, 'E', 'A'), stand('A'), vote(2, 'E', 'D', 'C'), lead('E'), write('E')],
  ...[vote(3, 'A', 'E'), stand('E'), vote(3, 'A', 'B', 'C'), lead('A'), copy(3, 'A', 1, 'B', 'C')],
].flat();

/** From there on by the rule: an entry of A's own term first. */
const SAVED = [
  ...[...COPIED, ...write('A'), ...copy(3, 'A', 2, 'B', 'C'), ...commit('A', 2)],
  ...vote(4, 'E', 'B', 'C'),
];

/** The same with three, up to the end. */
const THREE = [
  ...[stand('A'), vote(1, 'A', 'B'), lead('A'), write('A')],
  ...[stand('B'), vote(2, 'B', 'A'), stand('A'), vote(2, 'B', 'C'), lead('B'), write('B')],
  ...[vote(3, 'A', 'B'), stand('B'), vote(3, 'A', 'C'), lead('A'), copy(3, 'A', 1, 'C')],
  ...[vote(4, 'B', 'C'), lead('B'), copy(4, 'B', 1, 'C')],
].flat();

/** A leads, is replaced by B, and leads again. B had sent it its log by halves. */
const HALVED = [
  ...[stand('A'), vote(1, 'A', 'B'), lead('A'), write('A', 'A'), copy(1, 'A', 2, 'B')],
  ...[commit('A', 2), stand('B'), vote(2, 'B', 'A'), lead('B'), copy(2, 'B', 1, 'A')],
  ...[stand('A'), vote(3, 'A', 'C'), lead('A'), copy(3, 'A', 1, 'B')],
].flat();

/** The frame after so many moves. */
const after = (moves: number) => (frame: { readonly index: number }) => frame.index === moves;

const five = { ...board([4, 2, 3]), servers: 5 };

/** As few machines as can lose an entry. The rule against that is on, so nobody is told too early. */
export const threeMachines = defineScenario(boardEngine, {
  id: 'three-machines',
  title: 'Three machines are enough',
  summary:
    'The smallest board on which an old entry is written over. A page can search every position of it.',
  config: checkedBoard(null),
  configSchema: checkedShape,
  course: ({ config }, context) =>
    config.broken ? null : createScriptedCourse(THREE)(null, context),
  maxFrames: 80,
  labels: { copied: after(15), 'rival-leads': after(17), gone: after(18) },
  opening: {
    from: 'copied',
    prompt:
      'b has just arrived on the second of three machines. A leads, and wrote it two terms ago. May A call it saved?',
    buttonLabel: 'See what B does',
  },
  next: { buttonLabel: 'See what saves it', scenario: 'own-term-first', from: COPIED.length },
  figures: ['Board'],
  poster: 'gone',
});

export const boardScenarios: readonly AnyScenario[] = [
  defineScenario(boardEngine, {
    id: 'is-it-safe',
    expectedViolations: ['kept'],
    title: 'On three of five, and lost',
    summary: 'An old entry stands on three of five machines. The client is told, and it is lost.',
    config: { ...five, broken: 'commit-by-counting' },
    course: createScriptedCourse([
      ...COPIED,
      ...commit('A', 1),
      ...vote(4, 'E', 'B', 'C'),
      ...lead('E'),
      ...copy(4, 'E', 1, 'A', 'B', 'C'),
    ]),
    maxFrames: 80,
    labels: {
      written: after(5),
      'rival-writes': after(12),
      copied: after(19),
      saved: after(20),
      'rival-leads': after(23),
      gone: after(26),
    },
    opening: {
      from: 'copied',
      prompt:
        'Your write b has just arrived on the third of five machines. A, which leads, is alive and well. Is b safe?',
      buttonLabel: 'Tell the client: saved',
    },
    next: { buttonLabel: 'Put the rule back', scenario: 'own-term-first', from: COPIED.length },
    compareWith: 'own-term-first',
    figures: ['Board'],
    poster: 'gone',
  }),
  defineScenario(boardEngine, {
    id: 'own-term-first',
    title: 'The rule that saves it',
    summary:
      'The leader first puts an entry of its own term on top. Once that is on three machines, the rival gets no votes.',
    config: five,
    course: createScriptedCourse(SAVED),
    maxFrames: 80,
    labels: {
      copied: after(19),
      'own-entry': after(20),
      saved: after(23),
      refused: after(25),
    },
    opening: {
      from: 'copied',
      prompt:
        'The same five machines, with every rule of Raft on. b is on three of them. What does A do before it calls b saved?',
      buttonLabel: 'Play it by the rules',
    },
    next: { buttonLabel: 'Try to lose it', scenario: 'lose-it-yourself', from: SAVED.length },
    compareWith: 'is-it-safe',
    figures: ['Board'],
    poster: 'refused',
  }),
  defineScenario(boardEngine, {
    id: 'lose-it-yourself',
    title: 'Try to lose it yourself',
    summary: 'Every rule is on, and every move is yours. Nobody has lost b yet.',
    config: { ...five, terms: 8, requests: 9 },
    course: createScriptedCourse(SAVED),
    maxFrames: 200,
    labels: { yours: after(SAVED.length) },
    opening: {
      from: 'yours',
      prompt: 'b is saved, and every rule is on. You are the network, the clocks and the clients.',
      buttonLabel: 'Try to lose it',
    },
    figures: ['Board'],
    poster: 'yours',
  }),
  defineScenario(boardEngine, {
    id: 'stamp-anew',
    expectedViolations: ['kept'],
    title: 'The repair that loses more',
    summary:
      'A new leader puts its own term on old entries, as Paxos does. Half a message later a saved one is gone.',
    config: board([3, 2, 2], { broken: 'stamp-anew' }),
    course: createScriptedCourse(HALVED),
    maxFrames: 80,
    labels: {
      saved: after(7),
      stamped: after(10),
      half: after(11),
      'leads-without': after(14),
      gone: after(15),
    },
    opening: {
      from: 'saved',
      prompt:
        'Then let each new leader stamp its own term on the old entries. b and c are saved, and B is about to lead. What can go wrong?',
      buttonLabel: 'Stamp them anew',
    },
    next: { buttonLabel: 'Put the rule back', scenario: 'stamp-kept', from: 9 },
    compareWith: 'stamp-kept',
    figures: ['Board'],
    poster: 'gone',
  }),
  threeMachines,
  defineScenario(boardEngine, {
    id: 'stamp-kept',
    title: 'Old entries keep their terms',
    summary:
      'The same half message comes. It brings nothing new, so nothing is cut, and what was saved stays.',
    config: board([3, 2, 2]),
    course: createScriptedCourse([...HALVED, ...copy(3, 'A', 2, 'C')]),
    maxFrames: 80,
    labels: { saved: after(7), half: after(11), leads: after(14), kept: after(16) },
    opening: {
      from: 'saved',
      prompt:
        'b and c are saved, and B is about to lead. The entries keep the term in which they were written. What can go wrong now?',
      buttonLabel: 'Play it by the rules',
    },
    next: { buttonLabel: 'Stamp them anew', scenario: 'stamp-anew', from: 9 },
    compareWith: 'stamp-anew',
    figures: ['Board'],
    poster: 'kept',
  }),
];
