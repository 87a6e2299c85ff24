import type { Ports, Random } from '../../../core/ports.ts';

/**
 * The random numbers of a machine's event loops, files, sockets and threads. They are apart from those of its
 * programs, so a run with other timing gets the same results from `Math.random` and `node:crypto`.
 */
export function timingOf(ports: Ports): Random {
  return ports.randomFor?.('timing') ?? ports.random;
}
