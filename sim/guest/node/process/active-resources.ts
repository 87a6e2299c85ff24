/** Lists the timers, sockets and requests that keep a program running, for tools such as `why-is-node-running`. */
import type { Machine } from '../../program/guest.ts';

export function activeResources(machine: Machine): object {
  return {
    getActiveResourcesInfo(): readonly string[] {
      const { requests, referenced } = machine.remaining;
      const names = referenced.map(({ resource, count = 1 }) => Array<string>(count).fill(resource));
      // Most requests are for files.
      return [...requests.map(() => 'FSReqCallback'), ...names.flat()];
    },
    _getActiveHandles: (): readonly object[] =>
      machine.remaining.referenced.flatMap(({ user }) => user ?? []),
    _getActiveRequests: (): readonly object[] => machine.remaining.requests,
  };
}
