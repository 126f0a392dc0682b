/** Path of the page from which the levels are played without the article. */
export const CAMPAIGN_PATH = '/play/paxos/levels/';
export const ENDING_PATH = `${CAMPAIGN_PATH}ending/`;

/** Texts of that page, for its head and for the search. */
export const CAMPAIGN_PAGE = {
  title: 'The Paxos board game',
  description:
    'Eight levels in which you break a consensus protocol, and earn the rules that make it Paxos. No reading needed.',
} as const;

/** Returns the path of a level's page. Levels are numbered from 1. */
export const getLevelPath = (number: number): string => `${CAMPAIGN_PATH}${number}/`;
