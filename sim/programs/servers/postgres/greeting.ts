/** Answers the first messages of a connection, as the postmaster does, and gives it a session. */
import type { Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { createSecureContext, TLSSocket } from 'node:tls';
import { simulator } from '../simulator.ts';
import type { Message } from './protocol.ts';
import { MessageReader, refusal, startSettings } from './protocol.ts';
import type { ServerState, Sockets } from './session.ts';
import { Session } from './session.ts';

const [CANCEL_REQUEST, SSL_REQUEST, GSS_REQUEST] = [80_877_102, 80_877_103, 80_877_104];
const NO_REPLICATION = 'connections for replication cannot be simulated';

/** The first byte of a client that begins with TLS (`sslnegotiation=direct`). */
const HANDSHAKE = 0x16;

let secureContext: SecureContext | undefined;

/** @param socket the same as `tcp`, or TLS over it */
export function accept(state: ServerState, tcp: Socket, socket = tcp): void {
  const reader = new MessageReader();
  const offersTls = state.hasTls && socket === tcp;
  let session: Session | null = null;
  const startTls = (): void => {
    tcp.off('data', receive);
    secureContext ??= createSecureContext();
    const secure = new TLSSocket(tcp, { isServer: true, secureContext, ALPNProtocols: ['postgresql'] });
    accept(
      state,
      tcp,
      secure.on('error', () => secure.destroy()),
    );
  };
  const receive = (data: Buffer): void => {
    if (offersTls && data[0] === HANDSHAKE && tcp.bytesRead === data.length) {
      tcp.pause().unshift(data);
      return startTls();
    }
    const messages = reader.read(data);
    let after = messages.reduce((sum, { bytes }) => sum + bytes.length, reader.left);
    for (const one of messages) {
      after -= one.bytes.length;
      if (session !== null) session.receive(one, after);
      // A refused client may send more, such as Terminate. That is no greeting, and may be shorter than one.
      else if (!socket.writable) break;
      else if (offersTls && one.bytes.readInt32BE(4) === SSL_REQUEST)
        return void tcp.pause().write('S', startTls);
      else session = greet(state, { tcp, socket }, one);
    }
    if (reader.isBroken) socket.destroy();
    session?.wake(null);
  };
  socket.on('data', receive).on('close', () => session?.hangUp());
}

function greet(state: ServerState, sockets: Sockets, start: Message): Session | null {
  const { socket } = sockets;
  const { bytes } = start;
  const code = bytes.readInt32BE(4);
  if (code === SSL_REQUEST || code === GSS_REQUEST) {
    socket.write('N');
    return null;
  }
  if (code === CANCEL_REQUEST) {
    for (const session of state.sessions.values()) session.cancel(bytes.subarray(8));
    socket.end();
    return null;
  }
  if (performance.now() < state.readyAtMs) {
    socket.end(refusal('57P03', 'the database system is starting up'));
    return null;
  }
  const settings = startSettings(bytes);
  if (/^(true|on|yes|1|database)$/i.test(settings.get('replication') ?? '')) {
    simulator()?.noteRefusal(NO_REPLICATION, 'Use LISTEN and NOTIFY, or read a table of changes.');
    socket.end(refusal('0A000', NO_REPLICATION));
    return null;
  }
  const user = settings.get('user') ?? '';
  const backend = state.server.connect({ user, database: settings.get('database') || user });
  if (backend !== null) return new Session(state, sockets, backend, start);
  socket.end(refusal('53300', 'sorry, too many clients already'));
  return null;
}
