import type { Algorithm } from '../algorithm.ts';
import { causalTree, fugue, fugueMax, yata, yataList } from '../plain/index.ts';
import { getTexts, syncAll } from '../replica.ts';
import { runScript, type Script, type ScriptStep } from '../script.ts';
import type { TextEdit } from './edits.ts';

/** Algorithms that merge each complaint, each with a library that gives the same text. */
export const COMPARED_ALGORITHMS: readonly {
  readonly algorithm: Algorithm;
  readonly library: string;
}[] = [
  { algorithm: fugue, library: 'Loro' },
  { algorithm: fugueMax, library: 'Diamond Types' },
  { algorithm: yata, library: 'a Yjs text' },
  { algorithm: yataList, library: 'a Yjs list' },
  { algorithm: causalTree, library: 'Automerge' },
];

/** Returns a script in which Ada and Ben share a base text and then edit it concurrently. */
export function createConcurrentScript(
  text: string,
  ada: readonly TextEdit[],
  ben: readonly TextEdit[],
): Script {
  const by = (replica: string) => (edit: TextEdit) => ({ replica, ...edit });
  const setupSteps: readonly ScriptStep[] = [
    { replica: 'Ada', at: 0, insert: text },
    { send: ['Ada', 'Ben'] },
  ];
  return {
    replicas: ['Ada', 'Ben'],
    steps: [...(text ? setupSteps : []), ...ada.map(by('Ada')), ...ben.map(by('Ben'))],
  };
}

/** Returns the text after a full sync, for each of `COMPARED_ALGORITHMS`. */
export const mergeWithEachAlgorithm = (script: Script): readonly string[] =>
  COMPARED_ALGORITHMS.map(({ algorithm }) => getTexts(syncAll(runScript(algorithm, script)))[0]!);

export type Blame = 'algorithm' | 'nobody' | 'editor';

/**
 * Returns `algorithm` if only some algorithms give an accepted text; `editor` if none does, but one
 * would with the intended edits (`intendedTexts`); otherwise `nobody`.
 */
export function assignBlame(
  acceptedTexts: readonly string[],
  mergedTexts: readonly string[],
  intendedTexts: readonly string[] | null,
): Blame {
  const isAccepted = (text: string) => acceptedTexts.includes(text);
  if (mergedTexts.every(isAccepted)) return 'nobody';
  if (mergedTexts.some(isAccepted)) return 'algorithm';
  return intendedTexts?.some(isAccepted) ? 'editor' : 'nobody';
}
