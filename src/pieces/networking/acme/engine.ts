import * as v from 'valibot';
import { createPieceTables } from '../../kit/tables.ts';

export const configSchema = v.strictObject({
  /** Whether the site gets a second web server on day 30. */
  addsServer: v.boolean(),
  /** Whether both web servers read the challenge's file from the same storage. */
  isShared: v.boolean(),
  /** Whether the client copies each new certificate to server B. */
  hasDeployHook: v.optional(v.boolean(), false),
});
type AcmeConfig = v.InferOutput<typeof configSchema>;

export const LIFETIME_DAYS = 90;
export const RENEWAL_DAYS_LEFT = 30;
export const LAST_DAY = 90;
const STEP_DAYS = 30;
const FETCHES = 3;

export interface AcmeState {
  readonly config: AcmeConfig;
  readonly day: number;
  readonly servers: 1 | 2;
  readonly order: 'pending' | 'ready' | 'invalid' | 'processing' | 'valid' | null;
  readonly orders: number;
  readonly isPublished: boolean;
  /** HTTP status of each of the CA's requests for the current order. */
  readonly responses: readonly number[];
  /** Day on which each certificate was issued. */
  readonly certificates: readonly number[];
  /** Issue day of the certificate that server B presents. Server A presents the latest one. */
  readonly copy: number | null;
}

export const getToken = ({ orders }: AcmeState): string => `t${orders}`;
/** The balancer uses the servers in turn. Server 0 is A, on which the client runs. */
export const getServer = ({ servers }: AcmeState, request: number): number => request % servers;
export const getDaysLeft = ({ day, certificates }: AcmeState): number =>
  (certificates.at(-1) ?? -LIFETIME_DAYS) + LIFETIME_DAYS - day;
/** Lists the days left on the certificate of each server that has one, starting with A. */
export const listDaysLeft = ({ day, certificates, copy }: AcmeState): readonly number[] =>
  [certificates.at(-1), copy].flatMap((issued) =>
    typeof issued === 'number' ? [issued + LIFETIME_DAYS - day] : [],
  );
/** Returns whether any server presents an expired certificate. */
export const hasExpired = (state: AcmeState): boolean =>
  listDaysLeft(state).some((days) => days <= 0);
export const hasOldCopy = ({ certificates, copy }: AcmeState): boolean =>
  copy !== null && copy !== certificates.at(-1);
export const isOrderOpen = ({ order }: AcmeState): boolean =>
  order !== null && order !== 'valid' && order !== 'invalid';

/** Returns the status of the order's authorization, which equals that of its challenge. */
export const getAuthorization = ({ order }: AcmeState) =>
  order === 'ready' || order === 'processing' ? 'valid' : order;

function fetchToken(state: AcmeState): Partial<AcmeState> {
  const hasFile = state.config.isShared || getServer(state, state.responses.length) === 0;
  const responses = [...state.responses, hasFile ? 200 : 404];
  if (responses.length < FETCHES) return { responses };
  return { responses, order: responses.every((status) => status === 200) ? 'ready' : 'invalid' };
}

function describeFetch(state: AcmeState): string {
  const { order, responses } = state;
  if (order === 'ready') return 'All three responses were correct, so the order is ready.';
  if (order === 'invalid') return 'One of the three responses was 404, so the order is invalid.';
  const server = 'AB'[getServer(state, responses.length - 1)];
  return responses.at(-1) === 200
    ? `Server ${server} returns the key authorization.`
    : `The balancer chooses server ${server}, which lacks it and returns 404.`;
}

function describeDay(state: AcmeState): string {
  if (getDaysLeft(state) <= 0)
    return 'Every retry has failed too. The certificate expires, and browsers show an error.';
  if (hasExpired(state))
    return 'Server B still presents the old certificate, which expires. Its visitors see an error.';
  if (getDaysLeft(state) <= RENEWAL_DAYS_LEFT)
    return `The certificate has ${getDaysLeft(state)} days left, so it is due for renewal.`;
  if (state.config.addsServer && state.day === STEP_DAYS)
    return 'The site adds a load balancer, and server B with a copy of the certificate.';
  const [daysOfA, daysOfB] = listDaysLeft(state);
  if (hasOldCopy(state))
    return `Server A’s certificate has ${daysOfA} days left, but server B’s has only ${daysOfB}.`;
  return state.servers === 2
    ? `Both servers present the new certificate, which is valid for another ${daysOfA} days.`
    : `The certificate is valid for another ${daysOfA} days.`;
}

const { engine } = createPieceTables<AcmeConfig, AcmeState, 'failed'>();

/** Returns the next step of the open order; `null` if no order is open. */
export function findOrderStep({
  order,
  isPublished,
}: AcmeState): 'publish' | 'fetch' | 'finalize' | 'download' | null {
  if (order === 'pending') return isPublished ? 'fetch' : 'publish';
  if (order === 'ready') return 'finalize';
  return order === 'processing' ? 'download' : null;
}

export const acmeEngine = engine({
  init: (config) => ({
    config,
    day: 0,
    servers: 1,
    order: null,
    orders: 0,
    isPublished: false,
    responses: [],
    certificates: [],
    copy: null,
  }),
  pendingAction: (state) => {
    const type = findOrderStep(state);
    return type && { type };
  },
  introduction: () =>
    'A site with one web server needs a certificate. Its ACME client runs on that server, server A.',
  actions: {
    order: {
      refusals: (state) => [isOrderOpen(state) && 'Finish the current order first.'],
      label: () => 'The client orders a certificate',
      changes: ({ orders }) => ({
        order: 'pending',
        orders: orders + 1,
        isPublished: false,
        responses: [],
      }),
      consequence: (state) =>
        `The CA replies with a challenge, which contains the new token ${getToken(state)}.`,
    },
    publish: {
      refusals: ({ order, isPublished }) => [
        (order !== 'pending' || isPublished) && 'There is no new token.',
      ],
      label: () => 'The client publishes the key authorization',
      changes: () => ({ isPublished: true }),
      consequence: (state) =>
        `It writes file ${getToken(state)} to ${state.config.isShared ? 'shared storage' : 'server A’s disk'}, and asks for validation.`,
    },
    fetch: {
      refusals: ({ order, isPublished }) => [
        (order !== 'pending' || !isPublished) && 'The CA has nothing to validate.',
      ],
      label: ({ responses }) => `From location ${responses.length + 1}, the CA requests the file`,
      changes: fetchToken,
      consequence: describeFetch,
      kind: ({ order }) => (order === 'invalid' ? 'failed' : null),
    },
    finalize: {
      refusals: ({ order }) => [
        order !== 'ready' && 'The CA would reply with the error orderNotReady.',
      ],
      label: () => 'The client finalizes the order',
      changes: () => ({ order: 'processing' }),
      consequence: () => 'It sends a certificate signing request (CSR) with the site’s public key.',
    },
    download: {
      refusals: ({ order }) => [order !== 'processing' && 'The CA is not issuing a certificate.'],
      label: () => 'The CA issues the certificate',
      changes: ({ day, certificates }) => ({
        order: 'valid',
        certificates: [...certificates, day],
      }),
      consequence: ({ day }) =>
        `The client installs it on server A. It is valid until day ${day + LIFETIME_DAYS}.`,
    },
    deploy: {
      refusals: (state) => [
        state.servers === 1 && 'There is no server B.',
        !hasOldCopy(state) && 'Server B already has the latest certificate.',
      ],
      label: ({ config }) =>
        `${config.hasDeployHook ? 'The deploy hook copies' : 'You copy'} the certificate and its key to server B`,
      changes: ({ certificates }) => ({ copy: certificates.at(-1)! }),
      consequence: () => 'Server B reloads them.',
    },
    advance: {
      refusals: (state) => [
        isOrderOpen(state) && 'Finish the current order first.',
        state.day === LAST_DAY && 'The run ends on day 90.',
        getDaysLeft(state) <= RENEWAL_DAYS_LEFT &&
          state.order !== 'invalid' &&
          'The client first tries to get a certificate.',
      ],
      label: () => `${STEP_DAYS} days pass`,
      changes: ({ config, day, order, certificates, copy }) => ({
        day: day + STEP_DAYS,
        servers: config.addsServer ? 2 : 1,
        copy: config.addsServer ? (copy ?? certificates.at(-1) ?? null) : null,
        order: order === 'invalid' && day + STEP_DAYS === LAST_DAY ? order : null,
      }),
      consequence: describeDay,
      kind: (state) => (hasExpired(state) ? 'failed' : null),
    },
  },
  events: { failed: { mark: ['Renewal fails, or certificate expires', 'danger'] } },
});
