/** Opens the port of a replica. */
import { once } from 'node:events';
import { createServer, isIP } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { isLoopback, parseBind, showAddress } from './address.ts';
import type { Address } from './address.ts';
import { HostError, systemCode } from '../host-error.ts';
import type { Log } from '../log-to.ts';

/** After a restart all clients connect at once. Linux cuts this to its own limit. */
const backlog = 4_096;
/** Only TCP notices a caller that vanishes before its first ping. Older releases send no pings at all. */
const keepAliveMs = 30_000;

/** @throws HostError `BAD_ADDRESS` */
export function listeningAddress(announced: Address, bind: string | undefined): Address {
  return bind === undefined ? announced : parseBind(bind, announced.port);
}

/** @throws HostError `ADDRESS_NOT_BOUND` */
export async function listenOn(address: Address, log?: Log): Promise<Server> {
  const server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: keepAliveMs });
  server.listen({ ...address, backlog });
  try {
    await once(server, 'listening');
  } catch (error) {
    const [why, next] = reasonOf(systemCode(error), address);
    throw new HostError('ADDRESS_NOT_BOUND', `cannot listen on ${showAddress(address)}: ${why}.`, next);
  }
  // Debian gives a machine's own name the address 127.0.1.1.
  const host = (server.address() as AddressInfo).address;
  if (isIP(address.host) === 0 && isLoopback({ ...address, host })) {
    log?.(
      'warn',
      `${address.host} is ${host} here, which other machines cannot reach. ${bindAdvice(address)}`,
    );
  }
  return server;
}

function reasonOf(code: string, address: Address): readonly [why: string, next: string] {
  switch (code) {
    case 'EADDRINUSE':
      return ['another process listens there', 'Stop that process, or give this replica another address.'];
    case 'EADDRNOTAVAIL':
      return ['this machine does not have that address', bindAdvice(address)];
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return [`the name was not found (${code})`, bindAdvice(address)];
    default:
      return [code, 'Give this replica another address.'];
  }
}

function bindAdvice({ port }: Address): string {
  return `To listen on all addresses of this machine, add --bind 0.0.0.0:${port} (in a program: bind).`;
}
