/**
 * Lists the timers, sockets and requests that keep a program running, for tools such as
 * `why-is-node-running`.
 */
import type { Guest } from '../../program/guest.ts';

export function resourceFunctions(guest: Guest): object {
  return {
    getActiveResourcesInfo(): readonly string[] {
      const { requests, referenced } = guest.activeResources;
      const names = referenced.map(({ resource, count = 1 }) => Array<string>(count).fill(resource));
      // Most requests are for files.
      return [...requests.map(() => 'FSReqCallback'), ...names.flat()];
    },
    _getActiveHandles: (): readonly object[] =>
      guest.activeResources.referenced.flatMap(({ user }) => user ?? []),
    _getActiveRequests: (): readonly object[] => guest.activeResources.requests,
  };
}
