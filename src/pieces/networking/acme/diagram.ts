import type { FrameOf } from '#core/engine.ts';
import {
  type LadderEntry,
  type LadderLane,
  type LadderStep,
  toMessage,
  toNote,
} from '#drawing/sequence/ladder.ts';
import {
  type AcmeState,
  type acmeEngine,
  getDaysLeft,
  getServer,
  getToken,
  hasExpired,
  RENEWAL_DAYS_LEFT,
} from './engine.ts';

type Frame = FrameOf<typeof acmeEngine>;
const [CLIENT, CA, SERVER_A, SERVER_B, BALANCER] = [0, 1, 2, 3, 4];

/** The last two lanes appear together, when the site adds its second server. */
const LANES: readonly LadderLane[] = [
  { name: 'Client', left: 0.07 },
  { name: 'CA', left: 0.3 },
  { name: 'Server A', left: 0.7 },
  { name: 'Server B', left: 0.905 },
  { name: 'Balancer', left: 0.49 },
];
export const listLanes = ({ servers }: AcmeState) => (servers === 1 ? LANES.slice(0, 3) : LANES);

function listRequestArrows(state: AcmeState): LadderEntry[] {
  const { servers, responses } = state;
  const short = `GET ${getToken(state)}`;
  const request = `GET, location ${responses.length}`;
  if (servers === 1)
    return [toMessage(CA, SERVER_A, `${request}: file found`, { short: `${short}: found` })];
  const server = SERVER_A + getServer(state, responses.length - 1);
  return [
    toMessage(CA, BALANCER, request, { short }),
    responses.at(-1) === 200
      ? toMessage(BALANCER, server, 'file found', { short: 'found', joinsRow: true })
      : toMessage(BALANCER, server, 'no file: 404', { tone: 'lost', joinsRow: true }),
  ];
}

function listEntries({ state, action }: Frame): LadderEntry[] {
  const { config, day, servers } = state;
  const token = getToken(state);
  switch (action?.type) {
    case 'order':
      return [
        toMessage(CLIENT, CA, 'new order'),
        toMessage(CA, CLIENT, `challenge, token ${token}`, { short: `token ${token}` }),
      ];
    case 'publish':
      return [
        toMessage(
          CLIENT,
          SERVER_A + (config.isShared ? servers - 1 : 0),
          `write file ${token}${config.isShared ? ' to shared storage' : ' to the local disk'}`,
        ),
      ];
    case 'fetch':
      return [
        ...listRequestArrows(state),
        ...(state.order === 'invalid'
          ? [toNote('One request failed, so the order is invalid', { tone: 'lost' })]
          : []),
      ];
    case 'finalize':
      return [toMessage(CLIENT, CA, 'finalize (CSR)', { short: 'CSR' })];
    case 'download':
      return [toMessage(CA, CLIENT, 'certificate')];
    case 'deploy':
      return [toMessage(CLIENT, SERVER_B, 'copy certificate and key, reload')];
    case 'advance':
      if (getDaysLeft(state) <= 0)
        return [toNote(`Day ${day}: the certificate expires`, { tone: 'lost' })];
      if (hasExpired(state))
        return [toNote(`Day ${day}: server B’s certificate expires`, { tone: 'lost' })];
      if (getDaysLeft(state) <= RENEWAL_DAYS_LEFT) return [toNote(`Day ${day}: renewal is due`)];
      return [
        toNote(
          `Day ${day}: ${config.addsServer && day === 30 ? 'server B is added' : 'the certificate is valid'}`,
        ),
      ];
    default:
      return [];
  }
}

const isRenewalDue = ({ action, state }: Frame) =>
  action?.type === 'advance' && getDaysLeft(state) === RENEWAL_DAYS_LEFT;

/** Each order has its own page, which starts with the reason for a renewal. */
export function toStep(frame: Frame, index: number, frames: readonly Frame[]): LadderStep {
  const isExtraOrder =
    frame.action?.type === 'order' && index > 1 && !isRenewalDue(frames[index - 1]!);
  return { entries: listEntries(frame), startsPage: isRenewalDue(frame) || isExtraOrder };
}
