import { topics } from '#catalog/topics.ts';

/** The topic of each scenario by its id, for a figure that is given a run of another one. */
export const GET = (): Response =>
  Response.json(
    Object.fromEntries(topics.flatMap(({ id, scenarios }) => scenarios.map((s) => [s.id, id]))),
  );
