import { on } from 'node:events';
import { connectTo, onMessage } from './proxy.mjs';

/** A connection of the script's own. `next()` waits for a message, and throws if none can come. */
export function open(address, protocol) {
  const url = new URL(address);
  const socket = connectTo(url, protocol.port).setTimeout(30_000, () => socket.emit('end'));
  const messages = on(socket, 'message');
  onMessage(socket, protocol, (message) => socket.emit('message', message));
  socket.on('end', () => socket.destroy(new Error('The database has not answered a query.')));
  const [user, password, name] = [url.username, url.password, url.pathname.slice(1)].map(decodeURIComponent);
  return { socket, url, user, password, name, next: async () => (await messages.next()).value[0] };
}
