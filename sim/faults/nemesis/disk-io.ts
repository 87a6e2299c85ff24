/**
 * Fault model: for a while, reads or writes of files fail with EIO, or hang, as on a network volume that has
 * lost its server (sim/disk/io-faults.ts). A program may stop or try again. It must not take a failed read
 * for missing data, or a failed write for done.
 */
import type { IoErrors } from '../../disk/io-faults.ts';
import type { Fault, Nemesis } from '../faults.ts';
import { hosts } from '../targets.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import { drawServer, onEachHost, startsAt, storm } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

function failing(call: IoErrors['call'], sentence: string): Fault {
  return onEachHost(
    // Even without a restart by the fault, a correct program may exit, which closes its connections.
    { id: `${call}-error`, sentence, excuses: 'broken-connections' },
    (control, host, { args }) =>
      control.failIo?.(host, {
        call,
        percent: Number(args['percent'] ?? 100),
        restartsFirst: args['restartsFirst'] === 1,
        restarts: args['restarts'] !== 0,
      }),
    (control, host, { args }) => {
      control.failIo?.(host, null);
      if (args['restarts'] === 0) return;
      control.crash(host, false);
      control.restart(host);
    },
  );
}

export const readError = failing('read', "Reads from a server's disk fail with EIO for a while.");
export const writeError = failing(
  'write',
  "Writes to a server's disk fail with EIO for a while, some of them halfway.",
);

export const diskStall = onEachHost(
  { id: 'disk-stall', sentence: 'The reads, writes and fsyncs of a server hang.', excuses: 'host-delay' },
  (control, host, { durationUs }) => control.stallDisk?.(host, durationUs),
  // The stall ends by itself.
  () => {},
);

const diskErrorOptions = {
  /** Start to start (default 1.5–5 s). */
  everyMs: withDefault<Span>([1_500, 5_000]),
  /** Until the disk works again (default 0.1–1.5 s). */
  lastMs: withDefault<Span>([100, 1_500]),
  /**
   * Whether the server is restarted when its disk works again, and sometimes also when the errors begin
   * (default true).
   */
  restart: withDefault(true),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `readErrors()` and `writeErrors()`. */
export interface DiskErrorOptions extends OptionsOf<typeof diskErrorOptions> {}

function errorStorm(what: string, fault: Fault, options: DiskErrorOptions): Nemesis {
  return limitable(what, options, diskErrorOptions, ({ restart, ...times }) => {
    const kind = startsAt(fault, 1, (context) => ({
      target: hosts(drawServer(context)),
      args: {
        // If all calls failed, a program would never get past its first one.
        percent: context.random.below(3) === 0 ? 100 : context.random.between(10, 60),
        // Most programs read their files only when they start.
        restartsFirst: Number(restart && context.random.below(fault === readError ? 2 : 4) === 0),
        restarts: Number(restart),
      },
    }));
    return storm({ ...times, kinds: [kind] });
  });
}

/** Some or all reads of one server fail with EIO. */
export function readErrors(options: DiskErrorOptions = {}): Nemesis {
  return errorStorm('readErrors()', readError, options);
}

/** Some or all writes of one server fail with EIO, or write only their first bytes. */
export function writeErrors(options: DiskErrorOptions = {}): Nemesis {
  return errorStorm('writeErrors()', writeError, options);
}

const diskStallsOptions = {
  /** Start to start (default 1.5–5 s). */
  everyMs: withDefault<Span>([1_500, 5_000]),
  /** How long a stall lasts (default 0.2–3 s). */
  lastMs: withDefault<Span>([200, 3_000]),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `diskStalls()`. */
export interface DiskStallsOptions extends OptionsOf<typeof diskStallsOptions> {}

/** The reads, writes and fsyncs of one server hang. A process on ports can only wait for its fsyncs. */
export function diskStalls(options: DiskStallsOptions = {}): Nemesis {
  const kinds = [startsAt(diskStall, 1, (context) => ({ target: hosts(drawServer(context)) }))];
  return limitable('diskStalls()', options, diskStallsOptions, (times) => storm({ ...times, kinds }));
}
