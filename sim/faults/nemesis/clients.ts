/**
 * Faults of clients.
 *
 * Fault model: the process of a client crashes and restarts without its state, while its session lives on
 * until it expires. Or the client pauses, and continues with outdated knowledge. Clients that hold or wait
 * for something are the most interesting targets, so selectors of the system under test aim some faults at
 * them.
 */
import type { Fault, Nemesis } from '../faults.ts';
import { hosts, selected } from '../targets.ts';
import { crashKind, down } from './crashes.ts';
import { forAll, frequency } from './number-rules.ts';
import { pausing } from './pauses.ts';
import { BadFaultError, checkAmounts, startsAt, stormOfChecked, withDefaults } from './storm.ts';
import type { Span, StormKind } from './storm.ts';

export const clientCrash = down('client-crash', "A client's process dies and restarts.", false);
export const clientPause = pausing('client-pause', "A client's process freezes for a while.");
export const holderCrash = down(
  'holder-crash',
  'A client that holds a lock dies, preferably one whose lock others are waiting for.',
  false,
);
export const holderPause = pausing('holder-pause', 'A client that holds a lock freezes for a while.');
export const waiterCrash = down(
  'waiter-crash',
  'A client that waits for a lock, or at a barrier, dies.',
  false,
);

/**
 * Frequencies are relative to each other. The faults of holders and waiters need the selectors `lock-holder`
 * and `waiter`.
 * @param options.everyMs start to start (default 2–6 s)
 * @param options.lastMs how long each lasts (default 0.5–8 s)
 * @param options.crash the relative frequency of crashes of a random client (default 0). Set at least one
 *   frequency.
 * @param options.pause the relative frequency of pauses of a random client (default 0)
 * @param options.holderCrash the relative frequency of crashes of a lock's holder (default 0)
 * @param options.holderPause the relative frequency of pauses of a lock's holder (default 0)
 * @param options.waiterCrash the relative frequency of crashes of a client that waits (default 0)
 * @throws BadFaultError if no frequency is above 0
 */
export function clientFaults(options: {
  readonly everyMs?: Span;
  readonly lastMs?: Span;
  readonly crash?: number;
  readonly pause?: number;
  readonly holderCrash?: number;
  readonly holderPause?: number;
  readonly waiterCrash?: number;
}): Nemesis {
  const { everyMs, lastMs, ...weights } = withDefaults('clientFaults()', options, {
    everyMs: [2_000, 6_000],
    lastMs: [500, 8_000],
    crash: 0,
    pause: 0,
    holderCrash: 0,
    holderPause: 0,
    waiterCrash: 0,
  });
  checkAmounts('clientFaults()', weights, forAll(weights, frequency));
  const kinds: StormKind[] = [
    anyClient(clientCrash, weights.crash),
    anyClient(clientPause, weights.pause),
    crashKind(holderCrash, weights.holderCrash, selected('lock-holder')),
    crashKind(holderPause, weights.holderPause, selected('lock-holder')),
    crashKind(waiterCrash, weights.waiterCrash, selected('waiter')),
  ];
  if (kinds.every(({ weight }) => weight === 0)) {
    throw new BadFaultError(
      'clientFaults() needs a fault with a frequency above 0.',
      'clientFaults({ crash: 1 })',
    );
  }
  return stormOfChecked({ everyMs, lastMs, kinds });
}

function anyClient(what: Fault, weight: number): StormKind {
  return startsAt(what, weight, ({ servers, clients, random }) => ({
    target: clients === 0 ? hosts() : hosts(servers + random.below(clients)),
  }));
}
