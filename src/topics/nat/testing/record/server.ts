import { createSocket, type Socket } from 'node:dgram';

/**
 * STUN-like server that returns a sender's address: `node server.ts IP PORT [IP PORT …]`. The
 * request “port” is answered from another port, and “both” also from another address.
 */
interface Listener {
  readonly ip: string;
  readonly port: number;
  readonly socket: Socket;
}

const args = process.argv.slice(2);
const listeners: readonly Listener[] = Array.from({ length: args.length / 2 }, (_, i) => ({
  ip: args[2 * i]!,
  port: Number(args[2 * i + 1]),
  socket: createSocket('udp4'),
}));

function pickResponder(receiver: Listener, changeRequest: string): Listener {
  const alternate = listeners.find(
    ({ ip, port }) => port !== receiver.port && (ip !== receiver.ip) === (changeRequest === 'both'),
  );
  return changeRequest === 'here' ? receiver : (alternate ?? receiver);
}

for (const listener of listeners) {
  listener.socket.on('message', (message, { address, port }) => {
    const { socket } = pickResponder(listener, message.toString());
    socket.send(`seen ${address}:${port}`, port, address);
  });
  listener.socket.bind(listener.port, listener.ip);
}
process.stdout.write('ready\n');
