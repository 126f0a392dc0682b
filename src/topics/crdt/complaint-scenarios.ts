import * as v from 'valibot';
import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { CARDS } from './engine/complaints/cards.ts';
import { complaintEngine, nextOf } from './engine/complaints/engine.ts';
import { NO_CASE, ownShape } from './engine/complaints/own.ts';
import type { ComplaintConfig, ComplaintState } from './engine/complaints/types.ts';

const guess = v.nullable(v.pipe(v.string(), v.maxLength(100)));
const shared = {
  course: (state: ComplaintState) => nextOf(state),
  maxFrames: 4,
  figures: ['Complaint'],
} as const;

/** What people have complained about in public: each is a card, and a reader’s guess remakes it. */
const cards = CARDS.map(({ id, title, report, ada, ben }, i): AnyScenario => {
  const config: ComplaintConfig = { card: id, guess: null };
  return defineScenario(complaintEngine, {
    ...shared,
    id,
    title,
    summary: `Ada ${ada.says}, Ben ${ben.says}: reported as ${report.repository}#${report.number}.`,
    config,
    configSchema: v.strictObject({ card: v.literal(id), guess }),
    labels: {
      apart: ({ index }) => index === 0,
      merged: ({ state }) => state.shown === 'verdict',
    },
    opening: {
      from: 'apart',
      prompt: complaintEngine.caption(complaintEngine.init(config, 1), []),
      buttonLabel: 'Merge them',
    },
    poster: 'merged',
    ...(i > 0 && { isVariant: true }),
  });
});

/** A card for the reader to fill in. */
export const ownComplaint: AnyScenario = defineScenario(complaintEngine, {
  ...shared,
  id: 'own-complaint',
  title: 'A merge of your own',
  summary: 'Three texts that you type, and what five algorithms make of them.',
  config: { card: 'own-complaint', guess: null, own: NO_CASE },
  configSchema: v.strictObject({ card: v.literal('own-complaint'), guess, own: ownShape }),
  labels: { apart: ({ index }) => index === 0 },
  isVariant: true,
  poster: 'apart',
});

export const complaintScenarios: readonly AnyScenario[] = [...cards, ownComplaint];
