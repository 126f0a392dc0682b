import type { ScenarioOf } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, KEPT_STEPS, sagaEngine } from './engine.ts';
import listing from './listing.ts';
import { ANN, BEN, getNextStep, isBlocked, isSaleLost, type SagaState } from './model.ts';
import pars from './pars.json' with { type: 'json' };

function branchCourse({ log }: SagaState): { type: 'step'; customer: number } | null {
  const customer = [ANN, BEN].find((each) => getNextStep(log, each) && !isBlocked(log, each));
  return customer === undefined ? null : { type: 'step', customer };
}

/** Lets Ben order after Ann's second step, as the script does. */
function settingsCourse(state: SagaState): ReturnType<typeof branchCourse> {
  const isBensTurn = !state.timeout && state.log.length === KEPT_STEPS;
  return isBensTurn ? { type: 'step', customer: BEN } : branchCourse(state);
}

const SETTINGS: Pick<
  ScenarioOf<typeof sagaEngine>,
  'configSchema' | 'describeSettings' | 'settingActions'
> = {
  configSchema,
  describeSettings({ rules, timeout }) {
    if (!rules) return [];
    if (timeout)
      return [`Lost ${timeout.lost}, undo ${timeout.isCompensated ? 'T2 and T1' : 'T1'}`];
    const failure = rules.failsAt === 'none' ? 'No failure' : `${rules.failsAt} fails`;
    return [`${failure}, ${rules.hasLock ? 'semantic' : 'no'} lock`];
  },
  settingActions: {
    types: ['replay', 'replay-timeout', 'rewind', 'rewind-timeout'],
    toConfig: ({ config, failsAt, hasLock, timeout }) => ({
      ...config,
      rules: { failsAt, hasLock },
      ...(timeout && { timeout }),
      hasOwnSettings: true,
    }),
    isStep: ({ type }) => type.startsWith('rewind'),
    countKeptSteps: ({ type }) => (type.startsWith('rewind') ? KEPT_STEPS : null),
  },
};

export default definePiece({
  ...listing,
  figureTitle: 'Two orders for the last lamp',
  engine: sagaEngine,
  runs: {
    saga: {
      title: 'A saga whose shipment fails',
      config: { failsByHand: false },
      script: {
        shipped: [{ type: 'step', customer: [ANN, ANN, ANN] }],
        again: [{ type: 'rewind', failsAt: 'T3', hasLock: false }],
        refused: [{ type: 'step', customer: BEN }],
        failed: [{ type: 'step', customer: ANN }],
        refunded: [{ type: 'step', customer: ANN }],
        unsold: [{ type: 'step', customer: ANN }],
        locked: [{ type: 'rewind', failsAt: 'T3', hasLock: true }],
        waits: [{ type: 'step', customer: BEN }],
        end: [{ type: 'step', customer: [ANN, ANN, ANN, BEN, BEN, BEN] }],
      },
      branchCourse,
      settingsCourse,
      ...SETTINGS,
      phases: { success: 0, compensation: 'again', 'semantic lock': 'locked' },
      expectedViolations: ['no-lost-sale'],
      opening: {
        from: 'failed',
        prompt:
          'Ann’s shipment has failed, but her reservation and payment have committed. How does the saga undo them?',
        buttonLabel: 'Run compensations',
      },
      isNarrated: true,
      storyPause: 'unsold',
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/unsold-lamp/' },
      poster: 'end',
    },
    'saga-timeout': {
      title: 'The charge times out',
      summary: 'A step that timed out may have committed, so the saga has to compensate it too.',
      config: { failsByHand: false, timeout: { lost: 'reply', isCompensated: false } },
      script: {
        timeout: [{ type: 'step', customer: [ANN, ANN] }],
        kept: [{ type: 'step', customer: ANN }],
        again: [{ type: 'rewind-timeout', lost: 'reply', isCompensated: true }],
        refunded: [{ type: 'step', customer: [ANN, ANN] }],
        'request-lost': [{ type: 'rewind-timeout', lost: 'request', isCompensated: true }],
        'no-op': [{ type: 'step', customer: ANN }],
        end: [{ type: 'step', customer: ANN }],
      },
      branchCourse,
      settingsCourse,
      ...SETTINGS,
      phases: { 'no refund': 0, refund: 'again', 'no charge': 'request-lost' },
      expectedViolations: ['no-kept-money'],
      opening: {
        from: 0,
        prompt: 'Ann’s charge will time out. Which steps must the saga compensate?',
        buttonLabel: 'Order the lamp',
      },
      isNarrated: true,
      poster: 'kept',
    },
  },
  pars,
  games: [
    {
      id: 'unsold-lamp',
      title: 'Lose a sale',
      goal: 'End with Ben’s order refused and the lamp still in stock.',
      rules:
        'An order reserves the lamp, charges for it and ships it. Press a customer’s button to run the next step of that order. “Fail Ann’s step” makes her charge or shipment fail instead.',
      initialCaption: 'One lamp is in stock, and both Ann and Ben want it.',
      config: { failsByHand: true },
      isWon: isSaleLost,
      refusalReason: (_, { type }) =>
        type === 'step' || type === 'fail' ? null : 'The rules are fixed in this game.',
      goalPhrase: { imperative: 'Lose the sale', past: 'Lost the sale' },
      shareText: () => '🛒 ❌ ↩️ 💡',
      lesson:
        'A compensation restores the data, but not the decisions that others have based on it.',
      explanation:
        'Ann’s reservation committed at once, so Ben saw an empty stock. A semantic lock would have made him wait for the outcome of her order.',
    },
  ],
  check: {
    coverage: 'partial',
    part: 'the order of steps and compensations',
    reference: 'Medusa’s orchestrator',
    result:
      'Medusa’s TransactionOrchestrator makes the same calls in every interleaving of the two orders, whether no step, the charge or the shipment fails. By default it also compensates a failed charge, as the figure’s fix for a timeout does.',
    limits:
      'The stock, the payments and the semantic lock are our own. For the other runs we turned that default off, and an error stood in for the timeout. Compensations never fail here, and no request arrives late.',
  },
});
