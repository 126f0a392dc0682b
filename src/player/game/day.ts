const DAY_MS = 86_400_000;

/** Picks the game of a day in rotation. Days are in UTC, so that all players get the same. */
export function pickDailyGame<Game>(now: Date, games: readonly Game[]): Game {
  return games[Math.floor(now.getTime() / DAY_MS) % games.length]!;
}

/** Formats a UTC date as “23 December”. */
export function formatDay(now: Date): string {
  return now.toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
}
