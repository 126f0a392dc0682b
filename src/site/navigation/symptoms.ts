/** Group of articles under a problem in a visitor's words. */
export interface Symptom {
  readonly id: string;
  readonly quote: string;
  /** Result of an engine that illustrates the problem. */
  readonly fact: string;
  /** Topic IDs. The first has its picture shown. */
  readonly articles: readonly string[];
  /** ID of the topic whose game is offered. */
  readonly gameTopic: string;
}

export const SYMPTOMS: readonly Symptom[] = [
  {
    id: 'gone',
    quote: 'My data is gone.',
    fact: 'Your program said “saved”. The disk had not heard of it yet.',
    articles: ['plug', 'raft', 'paxos'],
    gameTopic: 'raft',
  },
  {
    id: 'slow',
    quote: 'It is slow, and it stays slow.',
    fact: 'One server stopped for 1.0 s and recovered. Its twin stopped for 1.1 s, and never did.',
    articles: ['overload', 'lsm'],
    gameTopic: 'overload',
  },
  {
    id: 'at-once',
    quote: 'Two people did it at once.',
    fact: 'Two short transactions can fall in twenty orders. Two of them are right.',
    articles: ['isolation', 'once', 'crdt'],
    gameTopic: 'isolation',
  },
  {
    id: 'reach',
    quote: 'They don’t reach each other.',
    fact: 'Both routers let answers in and keep strangers out. So somebody has to waste a packet.',
    articles: ['nat', 'flp'],
    gameTopic: 'nat',
  },
];
