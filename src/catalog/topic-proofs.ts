import { readFileSync } from 'node:fs';
import type { Comparison, Proof } from '#core/comparison.ts';
import type { PieceCheck } from '#pieces/kit/check.ts';

/** Proof definitions, by the path of each topic's `proofs.ts`. */
const definitions = import.meta.glob<readonly Proof[]>('../topics/*/proofs.ts', {
  eager: true,
  import: 'proofs',
});

/** Proof with its comparison files loaded, and the URL of its page. */
export interface ResolvedProof extends Omit<Proof, 'comparisonFiles'> {
  readonly topic: string;
  readonly href: string;
  readonly countText: string;
  readonly comparisonFiles: readonly Comparison[];
  /** Check of the piece that the proof belongs to. A topic's proof has none. */
  readonly check?: PieceCheck;
}

/** Reads a file below `src`. An import would make the development server compile a megabyte. */
export const readComparison = (path: string): Comparison =>
  JSON.parse(readFileSync(`src/${path}`, 'utf8'));

export function resolveProof(
  topic: string,
  proof: Omit<Proof, 'comparisonFiles'> & Pick<ResolvedProof, 'check'>,
  comparisonFiles: readonly Comparison[],
): ResolvedProof {
  const sum = (key: 'agreed' | 'total') =>
    comparisonFiles.reduce((total, each) => total + each[key], 0).toLocaleString('en');
  const [agreed, total] = [sum('agreed'), sum('total')];
  if (agreed !== total && !proof.discrepancy)
    throw new Error(`The proof ${topic}/${proof.id} has cases that differ, and no discrepancy.`);
  return {
    countText: agreed === total ? `All ${total}` : `${agreed} of ${total}`,
    ...proof,
    topic,
    href: `/proofs/${topic}/${proof.id}/`,
    comparisonFiles,
  };
}

/** Proofs of the topics. Unlike those of the pieces, they need no engine. */
export const topicProofs: readonly ResolvedProof[] = Object.entries(definitions).flatMap(
  ([path, listed]) => {
    const topic = path.split('/')[2]!;
    const getFile = (name: string) => readComparison(`topics/${topic}/compared/${name}.json`);
    return listed.map((proof) => resolveProof(topic, proof, proof.comparisonFiles.map(getFile)));
  },
);

/** Number of all proofs, including the one of each piece that has a `compared.json`. */
export const proofCount: number =
  topicProofs.length + Object.keys(import.meta.glob('../pieces/*/*/compared.json')).length;

/** Finds the proof for a scenario of a figure. One that names the scenario has priority. */
export function findProofIn(
  proofs: readonly ResolvedProof[],
  topic: string,
  figure: string,
  scenario: string,
): ResolvedProof | undefined {
  const candidates = proofs.filter(
    (proof) => proof.topic === topic && proof.figures.includes(figure),
  );
  return (
    candidates.find(({ scenarios }) => scenarios?.includes(scenario)) ??
    candidates.find((p) => !p.scenarios)
  );
}
