/** Grants leases: the first host decides, and a majority must know of it. It has a typical bug. */
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

interface Lease {
  readonly owner: string;
  readonly ms: number;
}

const others = ['keeper-2', 'keeper-3'];
const leases = new Map<string, Lease>();

/** @returns whether a majority knows the lease */
async function share(name: string, lease: Lease | null): Promise<boolean> {
  const report = async (host: string): Promise<boolean> => {
    const body = JSON.stringify({ name, lease });
    const answer = await fetch(`http://${host}:7000/know`, {
      method: 'POST',
      body,
      signal: AbortSignal.timeout(200),
    });
    return answer.ok;
  };
  const reported = await Promise.allSettled(others.map(report));
  return reported.some((one) => one.status === 'fulfilled' && one.value);
}

async function take(name: string, lease: Lease): Promise<boolean> {
  const held = leases.get(name);
  if (held !== undefined && held.owner !== lease.owner) return false;
  leases.set(name, lease);
  // The bug: renewing a lease does not cancel its first timer.
  setTimeout(() => {
    leases.delete(name);
    void share(name, null);
  }, lease.ms);
  return share(name, lease);
}

async function answer(request: IncomingMessage): Promise<boolean> {
  const { name, lease } = JSON.parse(await text(request)) as { name: string; lease: Lease };
  if (request.url === '/take') return take(name, lease);
  if (lease === null) leases.delete(name);
  else leases.set(name, lease);
  return true;
}

createServer((request, response) => {
  void answer(request).then((value) => response.end(JSON.stringify(value)));
}).listen(7000);
