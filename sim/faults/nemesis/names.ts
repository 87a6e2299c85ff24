/**
 * Fault model: addresses and their names. A host that is replaced comes back under another address, and the
 * name server may learn of that late. The name server may also fail, or keep its answers for a while.
 */
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, EpisodeDraft, Nemesis } from '../faults.ts';
import { NEW_ADDRESS } from '../../streams/lan.ts';
import { hosts } from '../targets.ts';
import { disturbing, percentOf } from './connections.ts';
import type { Only } from './only.ts';
import { serversNamed } from './only.ts';
import { drawUs, onEachHost, startsAt, storm, withDefaults } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

export const newAddress = onEachHost(
  { id: NEW_ADDRESS, sentence: 'A service is killed, and comes back under another IP address.' },
  (control, host) => {
    control.crash(host, false);
    control.disturb(host, { kind: 'name-is-gone' });
  },
  (control, host) => {
    control.changeAddress(host);
    control.disturb(host, null);
    control.restart(host);
  },
);
export const dnsStale = disturbing(
  'dns-stale',
  'DNS still returns the old IP address of a host that has moved.',
  () => ({ kind: 'name-is-stale' }),
);
export const dnsFailure = disturbing('dns-failure', 'DNS lookups fail with EAI_AGAIN for a while.', () => ({
  kind: 'lookups-fail',
}));
export const dnsSlow = disturbing('dns-slow', 'DNS lookups hang for a while.', ({ durationUs }) => ({
  kind: 'lookups-wait',
  durationUs,
}));

function movable(context: DrawContext): readonly number[] {
  const fixed = (context.services ?? []).filter(({ hasFixedAddress }) => hasFixedAddress === true);
  return serversNamed(context, undefined).filter((host) => !fixed.some((one) => one.hosts.includes(host)));
}

const newAddressesOptions = {
  /** The services that move (default: all, but for servers that others know by address). */
  only: optional<Only | undefined>(),
  /** Start to start (default 3–8 s). */
  everyMs: withDefault<Span>([3_000, 8_000]),
  /** How long the replica is away (default 0.2–2 s). */
  downMs: withDefault<Span>([200, 2_000]),
  /** How long DNS may keep returning the old address (default 0.5–5 s). */
  dnsLateMs: withDefault<Span>([500, 5_000]),
};

/** The options of `newAddresses()`. */
export interface NewAddressesOptions extends OptionsOf<typeof newAddressesOptions> {}

/**
 * Kills one replica at a time, and starts it again under another IP address, with its files. DNS does not
 * list it meanwhile. Connecting to the old address fails with `EHOSTUNREACH` after 3 s.
 * @throws BadFaultError if an option or a name is unknown, or a time is wrong
 */
export function newAddresses(options: NewAddressesOptions = {}): Nemesis {
  const { only, everyMs, downMs, dnsLateMs } = withDefaults('newAddresses()', options, newAddressesOptions);
  const serversOf = (context: DrawContext): readonly number[] =>
    only === undefined ? movable(context) : serversNamed(context, only);
  const kind = startsAt(newAddress, 1, (context) => ({
    target: hosts(oneOf(serversOf(context), context.random)),
  }));
  const moves = storm({ everyMs, lastMs: downMs, kinds: [kind], atOnceMax: 1 });
  const lateName = (move: EpisodeDraft, { random }: DrawContext) =>
    dnsLateMs === 0 || random.below(2) === 0
      ? []
      : [{ ...move, fault: dnsStale.id, durationUs: move.durationUs + drawUs(dnsLateMs, random) }];
  return {
    faults: dnsLateMs === 0 ? [newAddress] : [newAddress, dnsStale],
    drawEpisodes: (context) =>
      serversOf(context).length === 0
        ? []
        : moves.drawEpisodes(context).flatMap((move) => [move, ...lateName(move, context)]),
  };
}

/** The user's programs and the clients. */
function askers({ servers, clients, services = [] }: DrawContext): number[] {
  const builtIn = services.flatMap((one) => (one.kind === 'program' ? [] : one.hosts));
  return [...Array(servers + clients).keys()].filter((host) => !builtIn.includes(host));
}

const dnsFailuresOptions = {
  /** The services whose lookups are hit (default: all of your programs, and the clients). */
  only: optional<Only | undefined>(),
  /** Start to start (default 2–6 s). Half of the runs also begin with such a time. */
  everyMs: withDefault<Span>([2_000, 6_000]),
  /** How long each time lasts (default 0.5–5 s). */
  lastMs: withDefault<Span>([500, 5_000]),
  /** The share of these faults in which lookups hang instead of failing (default 0.5). */
  slow: withDefault(0.5),
};

/** The options of `dnsFailures()`. */
export interface DnsFailuresOptions extends OptionsOf<typeof dnsFailuresOptions> {}

/**
 * For a while, the name server fails or does not answer. `dns.lookup`, and so each new connection, then fails
 * with `EAI_AGAIN`, and `dns.resolve` with `ESERVFAIL`; or they wait until that time is over.
 * @throws BadFaultError if an option or a name is unknown, or a time or the share is wrong
 */
export function dnsFailures(options: DnsFailuresOptions = {}): Nemesis {
  const { only, slow, ...times } = withDefaults('dnsFailures()', options, dnsFailuresOptions);
  const aim = (context: DrawContext) => ({
    target: hosts(...(only === undefined ? askers(context) : serversNamed(context, only))),
  });
  const weight = percentOf('slow', slow);
  const kinds = [startsAt(dnsFailure, 100 - weight, aim), startsAt(dnsSlow, weight, aim)];
  const failures = storm({ ...times, kinds, atOnceMax: 1 });
  return {
    faults: failures.faults,
    drawEpisodes(context) {
      const [first, ...others] = failures.drawEpisodes(context);
      if (first === undefined) return [];
      // Programs with lasting connections look up names only when they start.
      return [context.random.below(2) === 0 ? { ...first, when: { atUs: 0 } } : first, ...others];
    },
  };
}
