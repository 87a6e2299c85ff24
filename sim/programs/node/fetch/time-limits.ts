/** The time limits of Node's `fetch`, with its errors. */
import type { ClientRequest, IncomingMessage } from 'node:http';

export const CONNECT_MS = 10_000;
/** For the headers, and for each part of the body. */
const SILENCE_MS = 300_000;

/** @param request was made with `CONNECT_MS` as its `timeout` */
export function limitTime(request: ClientRequest): void {
  let answer: IncomingMessage | null = null;
  request.on('response', (given) => (answer = given));
  // The timeout applies once the socket is connected.
  request.setTimeout(SILENCE_MS);
  request.once('socket', (socket) => {
    const timedOut = (): void => {
      if (answer === null) request.destroy(timeoutOf(socket.connecting ? 'Connect' : 'Headers'));
      // A body that the program does not read is not late.
      else if (!answer.complete && !answer.isPaused()) answer.destroy(timeoutOf('Body'));
    };
    socket.on('timeout', timedOut);
    request.once('close', () => socket.off('timeout', timedOut));
  });
}

function timeoutOf(phase: 'Connect' | 'Headers' | 'Body'): Error {
  return Object.assign(new Error(`${phase} Timeout Error`), {
    name: `${phase}TimeoutError`,
    code: `UND_ERR_${phase.toUpperCase()}_TIMEOUT`,
  });
}
