import type { Comparison, Proof } from '../lab/comparison.ts';
import { pieces } from '../pieces/pieces.ts';

/** What each topic's engine is held against, with the files that the tests' own runs have left. */
const told = import.meta.glob<readonly Proof[]>('../topics/*/proofs.ts', {
  eager: true,
  import: 'proofs',
});
const files = import.meta.glob<Comparison>('../topics/*/compared/*.json', {
  eager: true,
  import: 'default',
});

const ofPieces = import.meta.glob<Comparison>('../pieces/*/compared.json', {
  eager: true,
  import: 'default',
});

export interface FoundProof extends Omit<Proof, 'comparisonFiles'> {
  readonly topic: string;
  readonly href: string;
  readonly countText: string;
  readonly comparisonFiles: readonly Comparison[];
}

function find(topic: string, proof: Proof): FoundProof {
  const comparisonFiles = proof.comparisonFiles.map((name) => {
    const file =
      files[`../topics/${topic}/compared/${name}.json`] ??
      ofPieces[`../pieces/${name}/compared.json`];
    if (!file) throw new Error(`${topic} has no compared/${name}.json, which “${proof.id}” names.`);
    return file;
  });
  const sum = (key: 'agreed' | 'total') =>
    comparisonFiles.reduce((total, each) => total + each[key], 0).toLocaleString('en');
  return {
    countText: `${sum('agreed')} of ${sum('total')}`,
    ...proof,
    topic,
    href: `/proofs/${topic}/${proof.id}/`,
    comparisonFiles,
  };
}

export const proofs: readonly FoundProof[] = [
  ...Object.entries(told).flatMap(([path, known]) => {
    const topic = path.split('/')[2]!;
    return known.map((proof) => find(topic, proof));
  }),
  ...pieces.flatMap(({ id, title, proof }) =>
    proof ? [find('pieces', { ...proof, id, title, comparisonFiles: [id], figures: [id] })] : [],
  ),
];

/** What a figure's engine is held against in a scenario, if anything. */
export function proofOf(topic: string, figure: string, scenario: string): FoundProof | undefined {
  const own = proofs.filter((proof) => proof.topic === topic && proof.figures.includes(figure));
  return (
    own.find(({ scenarios }) => scenarios?.includes(scenario)) ?? own.find((p) => !p.scenarios)
  );
}
