import { definePiece } from '../../kit/piece.ts';
import {
  type AcmeState,
  acmeEngine,
  configSchema,
  findOrderStep,
  getDaysLeft,
  hasOldCopy,
  LAST_DAY,
  RENEWAL_DAYS_LEFT,
} from './engine.ts';
import listing from './listing.ts';

function findAction(state: AcmeState) {
  const { order, day } = state;
  const step = findOrderStep(state);
  if (step) return step;
  if (state.config.hasDeployHook && hasOldCopy(state)) return 'deploy';
  if (day === LAST_DAY) return null;
  return order === null && getDaysLeft(state) <= RENEWAL_DAYS_LEFT ? 'order' : 'advance';
}

type Frame = { readonly state: AcmeState };
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'A site gets a certificate, and renews it on day 60.',
  }),
  course(state: AcmeState) {
    const type = findAction(state);
    return type && ({ type } as const);
  },
  labels: {
    ready: ({ state }: Frame) => state.order === 'ready',
    issued: ({ state }: Frame) => state.order === 'valid',
    scaled: ({ state }: Frame) => state.day === 30,
    due: ({ state }: Frame) => state.day === 60,
    end: ({ state }: Frame) => state.day === LAST_DAY,
  },
  phases: { 'first order': 0, renewal: 'due' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'One certificate and its renewal',
  engine: acmeEngine,
  runs: {
    acme: {
      ...RUN,
      title: 'Second server',
      config: { addsServer: true, isShared: false, hasDeployHook: false },
      labels: { ...RUN.labels, 'renewal-failed': ({ state }: Frame) => state.order === 'invalid' },
      isNarrated: true,
      opening: {
        from: 'scaled',
        prompt:
          'The site has a certificate, and has just added a second web server. Will the automatic renewal work?',
        buttonLabel: 'Try the renewal',
      },
      next: { buttonLabel: 'Try shared storage', scenario: 'acme-shared', from: 9 },
    },
    'acme-shared': {
      ...RUN,
      title: 'Shared storage',
      summary: 'The renewal succeeds, but server B keeps the old certificate until it expires.',
      config: { addsServer: true, isShared: true, hasDeployHook: false },
      opening: {
        from: 'scaled',
        prompt: 'Both servers now read the challenge file from shared storage. Is that enough?',
        buttonLabel: 'Wait for the renewal',
      },
      next: { buttonLabel: 'Add a deploy hook', scenario: 'acme-deployed', from: 15 },
    },
    'acme-deployed': {
      ...RUN,
      title: 'Deploy hook',
      summary: 'Both servers can answer the challenge, and both get the renewed certificate.',
      config: { addsServer: true, isShared: true, hasDeployHook: true },
      labels: { ...RUN.labels, deployed: ({ state }: Frame) => state.copy === 60 },
      opening: {
        from: 'due',
        prompt:
          'The challenge file is shared, and a deploy hook copies each new certificate to server B. Does anything expire?',
        buttonLabel: 'Renew the certificate',
      },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'Pebble 2.4, the test CA of Let’s Encrypt',
    result:
      'The three responses and the statuses of the order, authorization and challenge match with one server, with two servers, and with shared storage.',
    limits:
      'Production CAs have their own rules for the number of requests and failures, and may reuse a recent authorization. Lifetimes and the copy on server B were not compared. The figure omits accounts and signatures.',
  },
});
