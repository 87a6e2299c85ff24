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
import { drawServer, onEachHost, startsAt, stormOfChecked } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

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

const pausesOptions = {
  /** Start to start (default 1–4 s). */
  everyMs: withDefault<Span>([1_000, 4_000]),
  /** How long each lasts (default 0.2–2 s: longer than an election). */
  lastMs: withDefault<Span>([200, 2_000]),
  /** The share of pauses that hit the current leader (default 0). */
  leader: withDefault(0, fraction),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `pauses()`. */
export interface PausesOptions extends OptionsOf<typeof pausesOptions> {}

/** Pauses of single servers. */
export function pauses(options: PausesOptions = {}): Nemesis {
  return limitable('pauses()', options, pausesOptions, ({ leader, ...times }) => {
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
