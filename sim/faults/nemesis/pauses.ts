/**
 * Fault model: a suspended virtual machine, or a stop-the-world garbage collection. The process does nothing,
 * its inputs queue in order, and its clocks go on. Its machine is silent as well: it accepts no connection,
 * and acknowledges nothing. When it resumes, it still believes what it believed before, such as that it
 * leads, until the queued messages and deadlines correct it.
 */
import type { Fault, Nemesis } from '../faults.ts';
import { hosts, selected } from '../targets.ts';
import { fraction } from './number-rules.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import { checkAmounts, drawServer, onEachHost, startsAt, stormOfChecked } from './storm.ts';
import type { Span } from './storm.ts';

/** Pauses the process of each host. */
export function pausing(id: string, sentence: string): Fault {
  return onEachHost(
    { id, sentence, excuses: 'host-delay' },
    (control, host) => control.pause(host),
    (control, host) => control.resume(host),
  );
}

export const pause = pausing(
  'pause',
  "A server's process freezes for a while, as in a long garbage collection. Its clocks keep running.",
);
export const leaderPause = pausing(
  'leader-pause',
  "The leader's process freezes for a while. Its clocks keep running.",
);

/**
 * Pauses of single servers.
 * @param options.everyMs start to start (default 1–4 s)
 * @param options.lastMs how long each lasts (default 0.2–2 s: longer than an election)
 * @param options.leader the share of pauses that hit the current leader (default 0)
 * @param options.only the services or replicas that it may hit (default: all)
 */
export function pauses(
  options: {
    readonly everyMs?: Span;
    readonly lastMs?: Span;
    readonly leader?: number;
    readonly only?: Only;
  } = {},
): Nemesis {
  const defaults = { everyMs: [1_000, 4_000], lastMs: [200, 2_000], leader: 0 } as const;
  checkAmounts('pauses()', options, { leader: fraction });
  return limitable('pauses()', options, defaults, ({ leader, ...times }) => {
    const leaderWeight = Math.round(leader * 1_000);
    return stormOfChecked({
      ...times,
      kinds: [
        startsAt(pause, 1_000 - leaderWeight, (context) => ({ target: hosts(drawServer(context)) })),
        startsAt(leaderPause, leaderWeight, () => ({ target: selected('leader') })),
      ],
    });
  });
}
