import { definePiece } from '../../kit/piece.ts';
import { configSchema, isWritten, type MessageState, messageEngine } from './engine.ts';
import listing from './listing.ts';

const CONFIG = { text: 'GET /js', fragmentSize: 8, sender: 'client' } as const;

type Frame = { readonly state: MessageState };
const RUN = {
  configSchema,
  describeConfig: ({ text }: MessageState['config']) => ({
    title: `Text “${text}”`,
    summary: 'A text is sent over a WebSocket, byte by byte.',
  }),
  course(state: MessageState) {
    if (!isWritten(state)) return { type: 'write' } as const;
    return state.received === null ? ({ type: 'receive' } as const) : null;
  },
  labels: {
    header: ({ state }: Frame) => state.written === 2,
    written: ({ state }: Frame) => isWritten(state),
    received: ({ state }: Frame) => state.received !== null,
  },
  phases: { header: 0, 'rest of the message': 3 },
  poster: 'received',
};

export default definePiece({
  ...listing,
  figureTitle: 'One message, byte by byte',
  engine: messageEngine,
  runs: {
    'websocket-frames': {
      ...RUN,
      title: 'Masked',
      config: CONFIG,
      isNarrated: true,
      opening: {
        from: 5,
        prompt:
          'The client is masking “GET /js”, byte by byte. What will a proxy see, and what will the server read?',
        buttonLabel: 'Mask the rest',
      },
      next: {
        buttonLabel: 'Try it without masking',
        scenario: 'websocket-frames-unmasked',
        from: 0,
      },
    },
    'websocket-frames-unmasked': {
      ...RUN,
      title: 'Not masked',
      summary: 'Without masking, the script chooses the bytes that a proxy sees.',
      config: { ...CONFIG, sender: 'unmasked' },
      opening: {
        from: 0,
        prompt:
          'The client does not mask its frame. What does a proxy see, and what does the server do?',
        buttonLabel: 'Send the text',
      },
    },
    'websocket-frames-fragments': {
      ...RUN,
      title: 'Two fragments',
      summary: 'A message is split into two frames, each with its own header and key.',
      config: { ...CONFIG, fragmentSize: 4 },
      opening: {
        from: 0,
        prompt:
          'The client splits the message into two frames. How does the server know where the message ends?',
        buttonLabel: 'Send both frames',
      },
    },
    'websocket-frames-server': {
      ...RUN,
      title: 'From the server',
      summary: 'A server sends its frames without a masking key.',
      config: { ...CONFIG, text: 'Hello', sender: 'server' },
      opening: {
        from: 0,
        prompt: 'The server sends “Hello”. Does it mask its frame too?',
        buttonLabel: 'Send the text',
      },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'the npm package ws 8.23',
    result:
      'The bytes and the receiver’s result match for three texts with each sender and fragment size, as do the headers of four longer frames. The masked “Hello” is also the example in RFC 6455.',
    limits:
      'No proxy was tested. The figure cycles through four fixed keys, and omits the opening HTTP request, control frames and compression.',
  },
});
