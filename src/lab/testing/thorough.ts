/** `npm run test:thorough` searches the largest boards and plays every random run. */
export const THOROUGH = process.env.THOROUGH === '1';

/** How many random runs a test plays: a tenth of all, the first ones, where nobody asks for more. */
export const runsOf = (all: number): number => (THOROUGH ? all : Math.ceil(all / 10));

/** Cases that take many seconds and say little that smaller ones do not. */
export const inDepth = <Case>(...cases: readonly Case[]): readonly Case[] =>
  THOROUGH ? cases : [];

/** First and last of cases that exercise the same code with other data; all in a thorough run. */
export const sampleCases = <Case>(cases: readonly Case[]): readonly Case[] =>
  THOROUGH ? cases : cases.filter((_, index) => index === 0 || index === cases.length - 1);
