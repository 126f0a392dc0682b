import { pieces } from './pieces.ts';
import {
  findProofIn,
  type ResolvedProof,
  readComparison,
  resolveProof,
  topicProofs,
} from './topic-proofs.ts';

export type { ResolvedProof };

export const proofs: readonly ResolvedProof[] = [
  ...topicProofs,
  ...pieces.flatMap(({ id, subject, title, check, proof }) =>
    proof
      ? [
          resolveProof('pieces', { ...proof, id, title, check, figures: [id] }, [
            readComparison(`pieces/${subject}/${id}/compared.json`),
          ]),
        ]
      : [],
  ),
];

/** Finds the proof for a scenario of any figure. */
export const findProof = (
  topic: string,
  figure: string,
  scenario: string,
): ResolvedProof | undefined => findProofIn(proofs, topic, figure, scenario);

export const listProofs = (topic: string): readonly ResolvedProof[] =>
  proofs.filter((proof) => proof.topic === topic);
