import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { topics } from '#catalog/topics.ts';
import { searchPar } from '#core/testing/search-par.ts';

/**
 * Works out the fewest moves of every challenge, and writes them into each topic's `pars.json`: of
 * all topics, or of those that are named.
 */
const named = process.argv.slice(2);
for (const { id, challenges = [] } of topics) {
  if (challenges.length === 0 || (named.length > 0 && !named.includes(id))) continue;
  const pars: Record<string, number> = {};
  for (const challenge of challenges) {
    pars[challenge.id] = await searchPar(challenge);
    console.log(`${id}/${challenge.id}: ${pars[challenge.id]}`);
  }
  const folder = id === 'pieces' ? 'pieces/kit' : `topics/${id}/games`;
  const file = join(import.meta.dirname, `../src/${folder}/pars.json`);
  writeFileSync(file, `${JSON.stringify(pars, null, 2)}\n`);
}
