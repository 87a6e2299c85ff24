import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Systems give ports above this one to outgoing connections, so one that was free may be in use a moment
 * later.
 */
const portMax = 32_000;
const portMin = 10_000;

/**
 * Finds free ports on loopback. If another process takes one first, the replica reports an error and ends.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const found = new Set<number>();
  while (found.size < count) {
    const port = randomInt(portMin, portMax);
    if (await isFree(port)) found.add(port);
  }
  return [...found];
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
