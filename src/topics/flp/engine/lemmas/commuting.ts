import type { FlpEvent } from '../protocol.ts';
import { getAnalysisSliced, getStateValency } from '../run/analysis-queries.ts';
import { describeEffect, formatEvent } from '../run/captions.ts';
import type { FlpState } from '../run/types.ts';
import type { Valency } from '../valency.ts';
import {
  applyAction,
  createWalkthroughEngine,
  getFingerprint,
  playPrefix,
  type RunPrefix,
} from './walkthrough.ts';

interface CommutingConfig extends RunPrefix {
  readonly events: readonly [FlpEvent, FlpEvent];
}

/** A configuration on one of the two schedules, with the event that leads to it. */
export interface Corner {
  readonly state: FlpState;
  readonly valency: Valency | null;
  readonly via: { readonly p: number; readonly name: string; readonly effect: string } | null;
}

interface CommutingFacts {
  /** C; after e₁; after e₁ and e₂; after e₂; after e₂ and e₁. */
  readonly corners: readonly Corner[];
  readonly commutes: boolean;
}

/** Lemma 1: applies two enabled events in both orders, and compares the results. */
export const commutingEngine = createWalkthroughEngine<CommutingConfig, CommutingFacts>(
  function* (config) {
    const analysis = yield* getAnalysisSliced(config.run.protocol, config.run.inputs);
    const createCorner = (state: FlpState, via: Corner['via']): Corner => ({
      state,
      valency: getStateValency(analysis, state),
      via,
    });
    const follow = ({ state }: Corner, event: FlpEvent): Corner =>
      createCorner(applyAction(state, { type: 'step', ...event }), {
        p: event.p,
        name: formatEvent(state, event),
        effect: describeEffect(state, event),
      });
    const [first, second] = config.events;
    const start = createCorner(playPrefix(config), null);
    const [left, right] = [follow(start, first), follow(start, second)];
    const [leftEnd, rightEnd] = [follow(left, second), follow(right, first)];
    const commutes = getFingerprint(leftEnd.state) === getFingerprint(rightEnd.state);
    return {
      facts: { corners: [start, left, leftEnd, right, rightEnd], commutes },
      captions: [
        first.p === second.p
          ? `Two events are enabled in configuration C, and both are steps of p${first.p}.`
          : `Two events are enabled in configuration C: e₁ is a step of p${first.p}, and e₂ a step of p${second.p}.`,
        `The first schedule starts with e₁: ${left.via!.effect}.`,
        `The first schedule continues with e₂: ${leftEnd.via!.effect}.`,
        `The second schedule starts from C with e₂: ${right.via!.effect}.`,
        commutes
          ? 'Both orders end in the same configuration, so no process can tell which event came first.'
          : `The two orders end in different configurations, because p${first.p} sees the order of its own steps.`,
      ],
    };
  },
);
