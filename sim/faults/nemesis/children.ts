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
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

export const childKill = onEachHost(
  {
    id: 'child-kill',
    sentence: 'One child process of a service is killed, while its other processes keep running.',
  },
  (control, host) => control.killChild(host),
  () => {},
);

const childKillsOptions = {
  /** Time between two attempts (default 0.2–1.5 s). */
  everyMs: withDefault<Span>([200, 1_500]),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `childKills()`. */
export interface ChildKillsOptions extends OptionsOf<typeof childKillsOptions> {}

/**
 * Kills single child processes of services with SIGKILL, such as workers of `cluster`. The seed chooses the
 * host and the process. A host without a child process stays as it is.
 */
export function childKills(options: ChildKillsOptions = {}): Nemesis {
  const kinds = [startsAt(childKill, 1, (context) => ({ target: hosts(drawServer(context)) }))];
  return limitable('childKills()', options, childKillsOptions, ({ everyMs }) =>
    storm({ everyMs, lastMs: [1, 1], kinds }),
  );
}
