/**
 * Fault model: the operating system kills one process of a host, as it does when memory runs out. The other
 * processes go on, and the parent decides what follows.
 */
import type { Nemesis } from '../faults.ts';
import { hosts } from '../targets.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import { drawServer, onEachHost, startsAt, storm } from './storm.ts';
import type { Span } from './storm.ts';

export const childKill = onEachHost(
  {
    id: 'child-kill',
    sentence: 'One child process of a service is killed, while its other processes keep running.',
  },
  (control, host) => control.killChild(host),
  () => {},
);

/**
 * Kills single child processes of services with SIGKILL, such as workers of `cluster`. The seed chooses the
 * host and the process. A host without a child process stays as it is.
 * @param options.everyMs time between two attempts (default 0.2–1.5 s)
 * @param options.only the services or replicas that it may hit (default: all)
 */
export function childKills(options: { readonly everyMs?: Span; readonly only?: Only } = {}): Nemesis {
  const kinds = [startsAt(childKill, 1, (context) => ({ target: hosts(drawServer(context)) }))];
  return limitable('childKills()', options, { everyMs: [200, 1_500] }, ({ everyMs }) =>
    storm({ everyMs, lastMs: [1, 1], kinds }),
  );
}
