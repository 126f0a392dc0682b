import * as v from 'valibot';
import type { ScenarioOf } from '#core/engine.ts';
import { formatCount } from '#core/format.ts';
import { definePiece } from '../../kit/piece.ts';
import { ringEngine } from './engine.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };
import { KEY_LABELS, POINT_COUNTS } from './ring.ts';
import { COPY_COUNTS, countKeys } from './state.ts';

const [C, D] = [2, 3];

const SETTINGS: Pick<
  ScenarioOf<typeof ringEngine>,
  'configSchema' | 'describeSettings' | 'settingActions'
> = {
  configSchema: v.strictObject({
    pointCount: v.picklist(POINT_COUNTS),
    handles: v.strictTuple([]),
    copies: v.picklist(COPY_COUNTS),
    hasOwnSettings: v.literal(true),
  }),
  describeSettings: ({ pointCount, copies = 1, hasOwnSettings }) =>
    hasOwnSettings
      ? [`${formatCount(pointCount, 'virtual node')}, ${formatCount(copies, 'copy', 'copies')}`]
      : [],
  settingActions: {
    types: ['spread', 'replicate'],
    toConfig: ({ pointCount, copies }) => ({
      pointCount,
      handles: [],
      copies,
      hasOwnSettings: true,
    }),
  },
};

export default definePiece({
  ...listing,
  figureTitle: 'Servers join and leave',
  engine: ringEngine,
  runs: {
    'hash-ring': {
      title: 'Add a server',
      config: { pointCount: 1, handles: [] },
      ...SETTINGS,
      script: {
        found: [{ type: 'look-up', key: KEY_LABELS.indexOf(28) }],
        wrapped: [{ type: 'look-up', key: KEY_LABELS.indexOf(99) }],
        counted: [{ type: 'count' }],
        modulo: [{ type: 'modulo' }],
        joined: [{ type: 'add', server: D }],
        uneven: [{ type: 'measure' }],
        left: [{ type: 'remove', server: C }],
        eight: [
          { type: 'add', server: C },
          { type: 'spread', pointCount: 8 },
        ],
        even: [{ type: 'spread', pointCount: 160 }],
        end: [{ type: 'review' }],
      },
      phases: { 'look up': 0, 'add D': 'joined', 'C leaves': 'left', 'virtual nodes': 'eight' },
      opening: {
        from: 0,
        prompt:
          'Which server stores each key, and how many keys must move when a fourth server joins?',
        buttonLabel: 'Add a server',
      },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/balance-the-ring/' },
      storyPause: 'joined',
      isNarrated: true,
      poster: 'end',
    },
    'hash-ring-virtual-nodes': {
      title: '160 virtual nodes',
      summary: 'With virtual nodes, the keys of a server that leaves go to several other servers.',
      config: { pointCount: 160, handles: [] },
      ...SETTINGS,
      script: {
        joined: [{ type: 'add', server: D }],
        left: [{ type: 'remove', server: C }],
        even: [{ type: 'measure' }],
      },
      poster: 'left',
    },
    'hash-ring-copies': {
      title: 'Three copies on the ring',
      summary: 'A key with three copies is stored on the next three distinct servers clockwise.',
      config: { pointCount: 1, handles: [] },
      ...SETTINGS,
      script: { joined: [{ type: 'add', server: D }], copied: [{ type: 'replicate', copies: 3 }] },
      poster: 'copied',
    },
  },
  pars,
  games: [
    {
      id: 'balance-the-ring',
      title: 'Balance a hash ring',
      goal: 'Place the two points of server D so that every server owns 4 keys.',
      rules:
        'A key belongs to the next point clockwise. Drag a point of D around the ring, or move it with the arrow keys and press Enter.',
      initialCaption: 'Server D has two points, which are circled.',
      config: { pointCount: 1, handles: [80, 91] },
      refusalReason: (_, { type }) => (type === 'place' ? null : 'You can only move D’s points.'),
      isWon: (state) => countKeys(state).every((count) => count === 4),
      goalPhrase: { imperative: 'Balance the ring', past: 'Balanced the ring' },
      lesson: 'A new point takes keys from only one server: the next one clockwise.',
      explanation:
        'A and C both had too many keys, so D needed a point in each of their arcs. With many virtual nodes, a new server gets points in the arcs of all the others.',
      shareText: (state) => `⭕ ${countKeys(state).join(' · ')}`,
    },
  ],
  check: {
    coverage: 'partial',
    part: 'the ring but not modulo',
    reference: 'the npm package hashring',
    result:
      'hashring 3.2.0 chooses the same server, and the same servers for three copies, in all 3,000 lookups. They include every key and every ring of the presets.',
    limits:
      'Modulo hashing uses the two-digit labels. Weights, racks and the transfer of data are not modelled.',
  },
});
