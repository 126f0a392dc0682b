import { topics } from '#catalog/topics.ts';
import type { AnyChallenge } from '#core/challenge.ts';
import type { SyllabusUnit } from '../navigation/syllabus.ts';

/** Game that ends a unit of the course. */
export interface Exercise {
  /** `topic/challenge`, under which its result is stored. */
  readonly key: string;
  readonly href: string;
  readonly game: AnyChallenge;
}

/** Lists those of a unit's exercises that exist. This loads every engine. */
export const listExercises = (unit: SyllabusUnit): readonly Exercise[] =>
  unit.exercises.flatMap((key) => {
    const [topic, challenge] = key.split('/');
    const game = topics
      .find(({ id }) => id === topic)
      ?.challenges?.find(({ id }) => id === challenge);
    return game ? [{ key, href: `/play/${key}/`, game }] : [];
  });
