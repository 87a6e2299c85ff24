/** Answers the first messages of a connection, as the postmaster does, and gives it a session. */
import type { Socket } from 'node:net';
import { simulator } from '../simulator.ts';
import type { Message } from './protocol.ts';
import { MessageReader, refusal, startSettings } from './protocol.ts';
import type { ServerState } from './session.ts';
import { Session } from './session.ts';

const [CANCEL_REQUEST, SSL_REQUEST, GSS_REQUEST] = [80_877_102, 80_877_103, 80_877_104];
const NO_REPLICATION = 'connections for replication cannot be simulated';

export function accept(state: ServerState, socket: Socket): void {
  const reader = new MessageReader();
  let session: Session | null = null;
  socket.on('data', (data: Buffer) => {
    const messages = reader.read(data);
    let after = messages.reduce((sum, { bytes }) => sum + bytes.length, reader.left);
    for (const one of messages) {
      after -= one.bytes.length;
      if (session !== null) session.receive(one, after);
      else if (socket.writable) session = greet(state, socket, one);
    }
    if (reader.isBroken) socket.destroy();
    session?.wake(null);
  });
  socket.on('close', () => session?.hangUp());
}

function greet(state: ServerState, socket: Socket, start: Message): Session | null {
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
  const settings = startSettings(bytes);
  if (/^(true|on|yes|1|database)$/i.test(settings.get('replication') ?? '')) {
    simulator()?.noteRefusal(NO_REPLICATION, 'Use LISTEN and NOTIFY, or read a table of changes.');
    socket.end(refusal('0A000', NO_REPLICATION));
    return null;
  }
  const user = settings.get('user') ?? '';
  const backend = state.server.connect({ user, database: settings.get('database') || user });
  if (backend !== null) return new Session(state, socket, backend, start);
  socket.end(refusal('53300', 'sorry, too many clients already'));
  return null;
}
