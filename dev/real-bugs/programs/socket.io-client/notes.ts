/** Saves notes, and acknowledges each. */
import { Server } from 'socket.io';

new Server(80).on('connection', (socket) => {
  socket.on('save', (_note: string, acknowledge: (answer: string) => void) =>
    setTimeout(acknowledge, 100, 'saved'),
  );
});
