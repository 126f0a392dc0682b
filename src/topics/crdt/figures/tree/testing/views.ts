import type { Algorithm, Doc } from '../../../engine/algorithm.ts';
import { runScript, type Script } from '../../../engine/script.ts';
import { type Author, createAuthor } from '../authors.ts';

export const createAuthors = (replicas: readonly string[]): readonly Author[] =>
  replicas.map((name, place) => createAuthor(place, name));

export const getFinalDoc = (algorithm: Algorithm, script: Script): Doc =>
  runScript(algorithm, script).replicas[0]!.doc;
