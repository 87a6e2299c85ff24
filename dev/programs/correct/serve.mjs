/** The HTTP servers of this folder share this code. */
import { createServer } from 'node:http';

/** Well within the grace time of the platform. */
const DEADLINE_MS = 15_000;

/** A server on port 80 that answers with the result of `answer`, as JSON. */
export function serveJson(answer) {
  return createServer((request, response) => {
    answer(request).then(
      (value) => response.end(JSON.stringify(value)),
      (error) => response.writeHead(503).end(String(error)),
    );
  }).listen(80);
}

/** At SIGTERM, answers the requests that have begun, calls `close`, and exits. */
export function drainOnSigterm(server, close = () => undefined) {
  process.once('SIGTERM', async () => {
    // A peer that has vanished would keep a connection open for ever.
    setTimeout(() => process.exit(1), DEADLINE_MS);
    // `close` only ends the connections that are idle right now.
    setInterval(() => server.closeIdleConnections(), 200);
    await new Promise((resolve) => server.close(resolve));
    await close();
    process.exit(0);
  });
}
