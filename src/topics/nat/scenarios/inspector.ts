import * as v from 'valibot';
import {
  type AnyScenario,
  defineScenario,
  type ScenarioOf,
  withCustomConfig,
} from '#core/engine.ts';
import { decodeMessage, inspectorEngine, listFields } from '../engine/inspector/engine.ts';
import type { InspectorState } from '../engine/inspector/types.ts';

type InspectorScenario = ScenarioOf<typeof inspectorEngine>;

/** The messages of RFC 5769 §2.1 to 2.3, byte for byte, and their password. */
const PASSWORD = 'VOkJxbRl1RmTxUk/WvJxBt';
const REQUEST =
  '000100582112a442b7e7a701bc34d686fa87dfae802200105354554e207465737420636c69656e74002400046e0001ff80290008932ff9b151263b36000600096576746a3a68367659202020000800149aeaa70cbfd8cb56781ef2b5b2d3f249c1b571a280280004e57a3bcf';
const RESPONSE_IPV4 =
  '0101003c2112a442b7e7a701bc34d686fa87dfae8022000b7465737420766563746f7220002000080001a147e112a643000800142b91f599fd9e90c38c7489f92af9ba53f06be7d780280004c07d4c96';
const RESPONSE_IPV6 =
  '010100482112a442b7e7a701bc34d686fa87dfae8022000b7465737420766563746f7220002000140002a1470113a9faa5d3f179bc25f4b5bed2b9d900080014a382954e4be67bf11784c97c8292c275bfe3ed4180280004c8fb0b4c';

/** Frames at most: each byte that is covered, and each field. */
const MAX_FRAMES = 120;

/** The frame in which the last byte of an address is uncovered. */
function isAddressUnmasked({ state }: { readonly state: InspectorState }): boolean {
  const field = listFields(state)[state.field];
  return (
    !!field?.xor && /address/i.test(field.name) && state.unmaskedBytes === field.xor.raw.length
  );
}

/** A STUN message in hexadecimal. Its header alone has 20 bytes. */
export const MESSAGE_PATTERN = /^([0-9a-f]{2}){20,}$/;

const scenarioDefaults = {
  configSchema: v.strictObject({
    message: v.pipe(v.string(), v.regex(MESSAGE_PATTERN)),
    password: v.null(),
  }),
  describeConfig: () => ({
    title: 'Your message',
    summary: 'A pasted STUN message, decoded field by field.',
  }),
  course: (state) =>
    inspectorEngine.refusalReason(state, { type: 'next' }) === null ? { type: 'next' } : null,
  maxFrames: MAX_FRAMES,
  figures: ['Bytes'],
} satisfies Partial<InspectorScenario>;

const startLabels: InspectorScenario['labels'] = {
  start: ({ index }) => index === 0,
  covered: ({ state }) => listFields(state)[state.field]?.xor !== undefined,
};
const end = ({ state }: { readonly state: InspectorState }): boolean =>
  decodeMessage(state).ok && inspectorEngine.refusalReason(state, { type: 'next' }) !== null;

/** Creates a scenario for a pasted message in hexadecimal, without a password. */
export const createPastedMessageScenario = (message: string): AnyScenario =>
  withCustomConfig(inspectorScenarios[0]!, { message, password: null });

export const inspectorScenarios: readonly AnyScenario[] = [
  defineScenario(inspectorEngine, {
    ...scenarioDefaults,
    id: 'answer',
    title: 'STUN: a server’s response',
    summary:
      'An 80-byte response tells the client that its public address is 192.0.2.1, port 32853.',
    config: { message: RESPONSE_IPV4, password: PASSWORD },
    labels: { ...startLabels, address: isAddressUnmasked, end },
    poster: 'address',
  }),
  defineScenario(inspectorEngine, {
    ...scenarioDefaults,
    id: 'answer-ipv6',
    title: 'STUN: an IPv6 response',
    summary: 'An IPv6 address is XORed with the magic cookie and the transaction ID.',
    isVariant: true,
    config: { message: RESPONSE_IPV6, password: PASSWORD },
    labels: { ...startLabels, address: isAddressUnmasked, end },
    poster: 'address',
  }),
  defineScenario(inspectorEngine, {
    ...scenarioDefaults,
    id: 'request',
    title: 'ICE: a check, byte by byte',
    summary:
      'A connectivity check is a STUN request with a username, a priority, an HMAC and a checksum.',
    config: { message: REQUEST, password: PASSWORD },
    labels: { ...startLabels, end },
    poster: 'end',
  }),
];
