import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { searchPar } from '#core/testing/search-par.ts';

/**
 * Computes the minimum number of moves of every game, and writes the `pars.json` of its topic or
 * piece. Arguments select topics and pieces by ID; `pieces` selects all pieces.
 */
const owners = [
  ...topics
    .filter(({ article }) => article)
    .map(({ id, challenges = [] }) => ({
      id,
      topic: id,
      folder: `topics/${id}/games`,
      games: challenges,
    })),
  ...pieces.map(({ id, subject, games }) => ({
    id,
    topic: 'pieces',
    folder: `pieces/${subject}/${id}`,
    games,
  })),
];
const named = process.argv.slice(2);
for (const { id, topic, folder, games } of owners) {
  const isSelected = named.length === 0 || named.includes(id) || named.includes(topic);
  if (games.length === 0 || !isSelected) continue;
  const pars: Record<string, number> = {};
  for (const game of games) {
    pars[game.id] = await searchPar(game);
    console.log(`${topic}/${game.id}: ${pars[game.id]}`);
  }
  const file = join(import.meta.dirname, `../src/${folder}/pars.json`);
  writeFileSync(file, `${JSON.stringify(pars, null, 2)}\n`);
}
