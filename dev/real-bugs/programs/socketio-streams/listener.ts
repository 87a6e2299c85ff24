/** Expects every message once, as long as each reconnect recovers its session. */
import { io } from 'socket.io-client';
import { record } from 'stormglass/notes';

const socket = io('http://news', {
  transports: ['websocket'],
  reconnectionDelay: 100,
  reconnectionDelayMax: 200,
});
// A recovered session keeps its id.
socket.on('message', ({ sender, n }) => record('received', { key: `${socket.id} from ${sender}`, n }));
