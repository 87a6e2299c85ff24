/**
 * Faults of clients.
 *
 * Fault model: the process of a client crashes and restarts without its state, while its session lives on
 * until it expires. Or the client pauses, and continues with outdated knowledge. Clients that hold or wait
 * for something are the most interesting targets, so selectors of the system under test aim some faults at
 * them.
 */
import { drawSpread } from '../../random/distributions.ts';
import type { Fault, Nemesis } from '../faults.ts';
import { hosts, selected } from '../targets.ts';
import { crashKind, down } from './crashes.ts';
import { frequency } from './number-rules.ts';
import { pausing } from './pauses.ts';
import { BadFaultError, onEachHost, startsAt, stormOfChecked, withDefaults } from './storm.ts';
import type { Span, StormKind } from './storm.ts';
import { withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

export const clientCrash = down('client-crash', "A client's process dies and restarts.", false);
export const tabReload = onEachHost(
  {
    id: 'tab-reload',
    sentence: 'A browser tab gets the event pagehide, and starts again with its sessionStorage.',
  },
  (control, host) => {
    const isTab = control.unload?.(host);
    if (isTab === false)
      throw new BadFaultError(
        'clientFaults() has reload, but the clients are no browser tabs.',
        "give services() client: { run: './replica.ts', browser: true }, or leave reload out",
      );
    control.crash(host, false);
  },
  (control, host) => control.restart(host),
);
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

const clientFaultsOptions = {
  /** Start to start (default 2–6 s). */
  everyMs: withDefault<Span>([2_000, 6_000]),
  /** How long each lasts (default 0.5–8 s). */
  lastMs: withDefault<Span>([500, 8_000]),
  /** The relative frequency of crashes of a random client (default 0). Set at least one frequency. */
  crash: withDefault(0, frequency),
  /** The relative frequency of pauses of a random client (default 0). */
  pause: withDefault(0, frequency),
  /** The relative frequency of reloads of a random browser tab (default 0). */
  reload: withDefault(0, frequency),
  /** The relative frequency of crashes of a lock's holder (default 0). */
  holderCrash: withDefault(0, frequency),
  /** The relative frequency of pauses of a lock's holder (default 0). */
  holderPause: withDefault(0, frequency),
  /** The relative frequency of crashes of a client that waits (default 0). */
  waiterCrash: withDefault(0, frequency),
};

/** The options of `clientFaults()`. */
export interface ClientFaultsOptions extends OptionsOf<typeof clientFaultsOptions> {}

/**
 * Frequencies are relative to each other. The faults of holders and waiters need the selectors `lock-holder`
 * and `waiter`.
 * @throws BadFaultError if no frequency is above 0
 */
export function clientFaults(options: ClientFaultsOptions): Nemesis {
  const { everyMs, lastMs, ...weights } = withDefaults('clientFaults()', options, clientFaultsOptions);
  const kinds: StormKind[] = [
    oftenAfterCall(anyClient(clientCrash, weights.crash)),
    oftenAfterCall(anyClient(tabReload, weights.reload)),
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

/** A program may still be saving what a call has reported as done for about this long. */
const AFTER_CALL_US = 5_000;

/**
 * For programs, half of these faults wait until the client's next call has ended. A fault at a random time
 * hardly ever meets a call that has returned before its write was durable.
 */
function oftenAfterCall(kind: StormKind): StormKind {
  return {
    ...kind,
    draft(context, afterUs, durationUs) {
      const { services, random } = context;
      const draft = kind.draft(context, afterUs, durationUs);
      const [host] = 'hosts' in draft.target ? draft.target.hosts : [];
      if (services === undefined || host === undefined || random.below(2) === 0) return draft;
      const match = { on: 'observation', kind: 'completed', host } as const;
      return { ...draft, when: { match, nth: 1, afterUs, delayUs: drawSpread(10, AFTER_CALL_US, random) } };
    },
  };
}

function anyClient(what: Fault, weight: number): StormKind {
  return startsAt(what, weight, ({ servers, clients, random }) => ({
    target: clients === 0 ? hosts() : hosts(servers + random.below(clients)),
  }));
}
