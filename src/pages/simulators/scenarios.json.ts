import { topics } from '#catalog/topics.ts';

/** The IDs of the scenarios that their topic's simulator can show, for the links in My talk. */
export const GET = (): Response =>
  Response.json(
    topics.flatMap(({ simulator, scenarios }) =>
      scenarios.flatMap(({ id, figures }) =>
        simulator && figures.includes(simulator.figure) ? id : [],
      ),
    ),
  );
