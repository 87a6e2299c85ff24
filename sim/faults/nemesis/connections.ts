/**
 * Fault model: TCP between programs. Proxies, NATs and firewalls break single connections while both ends
 * live and new connections work. Large writes arrive in parts. A server is not ready when its clients start.
 * Loopback connections are never hit.
 */
import { shown } from '../../../core/text/bad-option.ts';
import { mixed } from '../../digest.ts';
import { oneOf } from '../../random/distributions.ts';
import type { ConnectionFacts, Fault, FaultControl, Nemesis, NetworkFault } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import { hosts } from '../targets.ts';
import type { Only } from './only.ts';
import { serversNamed } from './only.ts';
import type { Span, StormKind } from './storm.ts';
import { BadFaultError, drawUs, onEachHost, startsAt, storm, withDefaults } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** The data in one packet: 1,500 bytes, less the headers of IP, TCP and perhaps a tunnel. */
const PACKET_BYTES = [1_400, 1_460] as const;
const CLOSED_MAX = 3;
export const PICKS = 1 << 30;
/** A TCP segment carries this much data on Ethernet. */
const SEGMENT_BYTES = 1_448;

function numberIn({ args }: Episode, name: string, otherwise: number): number {
  const value = args[name];
  return typeof value === 'number' ? value : otherwise;
}

/** The item whose key gets the highest lot. It wins among any fewer items, too. */
function winnerOf<T>(
  items: readonly T[],
  pick: number,
  keyOf: (item: T, i: number) => number,
): T | undefined {
  const lots = items.map((item, i) => mixed(mixed(pick, keyOf(item, i)), pick));
  return items[lots.indexOf(Math.max(...lots))];
}

/**
 * Chooses a pair of hosts and a port first, and then one of their connections. So a shrunk run, which has
 * fewer connections, still hits one with the same purpose. All clients count as one host.
 */
function pickConnection(control: FaultControl, host: number, episode: Episode): ConnectionFacts | undefined {
  const pick = numberIn(episode, 'pick', episode.id);
  const sparesClients = numberIn(episode, 'sparesClients', 0) === 1;
  const routeOf = ({ client, server, port }: ConnectionFacts): number =>
    mixed(mixed(Math.min(client, control.servers), server), port);
  const all = control.connectionsOf(host).filter(({ client }) => !sparesClients || client < control.servers);
  const route = winnerOf(all.map(routeOf), pick, (key) => key);
  const alike = all.filter((one) => routeOf(one) === route);
  return winnerOf(alike, pick, (_, i) => i);
}

/**
 * A fault that hits one connection of each target. The episode's `pick`, any integer, decides which. With
 * `sparesClients: 1`, it is none that a client has made.
 */
function onOneConnection(
  id: string,
  sentence: string,
  hit: (control: FaultControl, name: string) => void,
): Fault {
  return onEachHost(
    { id, sentence },
    (control, host, episode) => {
      const connection = pickConnection(control, host, episode);
      if (connection !== undefined) hit(control, connection.name);
    },
    () => {},
  );
}

/** A fault that disturbs each target for the length of its episode. */
export function disturbing(id: string, sentence: string, faultOf: (episode: Episode) => NetworkFault): Fault {
  return onEachHost(
    { id, sentence },
    (control, host, episode) => control.disturb(host, faultOf(episode)),
    (control, host) => control.disturb(host, null),
  );
}

export const connectionReset = onOneConnection(
  'connection-reset',
  'One TCP connection is reset, although the programs at both ends keep running.',
  (control, name) => control.resetConnection(name),
);
export const connectionSilent = onOneConnection(
  'connection-silent',
  'One connection loses all its packets for good, while new ones work.',
  (control, name) => control.silenceConnection(name),
);
export const connectionStuck = onOneConnection(
  'connection-stuck',
  'One connection stops delivering data for good, as behind a stuck proxy. Its packets are still acknowledged, so TCP never times out.',
  (control, name) => control.silenceConnection(name, true),
);
/** By the control of an episode, which lives for one run: the connections that it holds. */
const heldBy = new WeakMap<FaultControl, readonly string[]>();
export const connectionHeld: Fault = {
  id: 'connection-held',
  sentence:
    'One connection delivers nothing for a while, and then all that has waited, while the others go on.',
  start(control, targets, episode) {
    // Holds that overlap would keep a connection from ever delivering.
    const picked = targets.flatMap((host) => pickConnection(control, host, episode) ?? []);
    const names = picked.filter(({ isHeld }) => isHeld !== true).map(({ name }) => name);
    for (const name of names) control.holdConnection(name, true);
    heldBy.set(control, names);
  },
  stop(control) {
    for (const name of heldBy.get(control) ?? []) control.holdConnection(name, false);
  },
};
export const connectionsCut = onEachHost(
  {
    id: 'connections-cut',
    sentence: 'A server drops the connections of all its clients, and refuses new ones for a while.',
  },
  (control, host) => {
    control.disturb(host, { kind: 'refuses-connections' });
    for (const { name } of control.connectionsOf(host)) control.resetConnection(name);
  },
  (control, host) => control.disturb(host, null),
);
export const writesSplit: Fault = {
  ...disturbing(
    'split-writes',
    'Writes that are larger than a packet arrive in several chunks.',
    (episode) => ({ kind: 'splits-writes', bytes: Math.max(1, numberIn(episode, 'bytes', SEGMENT_BYTES)) }),
  ),
  excuses: 'nothing',
};
export const lateStart = disturbing(
  'late-start',
  'At the start of a run, a server is not up yet and refuses connections.',
  () => ({
    kind: 'refuses-connections',
  }),
);
export const firstConnectionsClosed = disturbing(
  'first-connections-closed',
  'A server closes the first connections that it accepts.',
  (episode) => ({ kind: 'closes-connections', count: numberIn(episode, 'count', 1) }),
);

const connectionOptions = {
  /** One end of the connection is one of these services (default: any). */
  only: optional<Only | undefined>(),
  /**
   * The time between two attempts (default 0.5–3 s). An attempt does nothing if the service has no connection
   * just then.
   */
  everyMs: withDefault<Span>([500, 3_000]),
};

/** Which connections are hit, and how often. */
export interface ConnectionOptions extends OptionsOf<typeof connectionOptions> {}

function connectionKind(fault: Fault, weight: number, only: Only | undefined): StormKind {
  return startsAt(fault, weight, (context) => ({
    target: hosts(oneOf(serversNamed(context, only), context.random)),
    args: { pick: context.random.below(PICKS) },
  }));
}

/**
 * Resets single TCP connections of services, busy or idle. Both ends get `ECONNRESET`, and data in flight is
 * lost.
 * @throws BadFaultError if an option or a name is unknown, or a time is wrong
 */
export function resets(options: ConnectionOptions = {}): Nemesis {
  const { only, everyMs } = withDefaults('resets()', options, connectionOptions);
  return storm({ everyMs, lastMs: 1, kinds: [connectionKind(connectionReset, 1, only)] });
}

const silentConnectionsOptions = {
  ...connectionOptions,
  /** The time between two attempts (default 2–8 s). */
  everyMs: withDefault<Span>([2_000, 8_000]),
  /**
   * The share of connections that still acknowledge packets, as behind a stuck proxy, so that TCP never gives
   * up (default 0.5).
   */
  stuck: withDefault(0.5),
};

/** The options of `silentConnections()`. */
export interface SilentConnectionsOptions extends OptionsOf<typeof silentConnectionsOptions> {}

/**
 * Single TCP connections of services stay open and carry nothing, also after the faults are over. New
 * connections work.
 * @throws BadFaultError if an option or a name is unknown, or a time or the share is wrong
 */
export function silentConnections(options: SilentConnectionsOptions = {}): Nemesis {
  const { only, everyMs, stuck } = withDefaults('silentConnections()', options, silentConnectionsOptions);
  const weight = percentOf('stuck', stuck);
  const kinds = [
    connectionKind(connectionSilent, 100 - weight, only),
    connectionKind(connectionStuck, weight, only),
  ];
  return storm({ everyMs, lastMs: 1, kinds });
}

/** @throws BadFaultError unless it is a number from 0 to 1 */
export function percentOf(name: string, share: number): number {
  if (typeof share === 'number' && share >= 0 && share <= 1) return Math.round(share * 100);
  throw new BadFaultError(`${name} is ${shown(share)}: a share is a number from 0 to 1.`, `${name}: 0.5`);
}

const splitWritesOptions = {
  /** The services that send or receive such writes (default: all). */
  only: optional<Only | undefined>(),
  /** Start to start (default 1–3 s). */
  everyMs: withDefault<Span>([1_000, 3_000]),
  /** How long each time lasts (default 1–3 s). */
  lastMs: withDefault<Span>([1_000, 3_000]),
};

/** The options of `splitWrites()`. */
export interface SplitWritesOptions extends OptionsOf<typeof splitWritesOptions> {}

/**
 * For a while, each write that is larger than a packet arrives in several chunks. A packet has 1,400 to 1,460
 * bytes. Smaller writes are never cut.
 * @throws BadFaultError if an option or a name is unknown, or a time is wrong
 */
export function splitWrites(options: SplitWritesOptions = {}): Nemesis {
  const { only, ...times } = withDefaults('splitWrites()', options, splitWritesOptions);
  const kind = startsAt(writesSplit, 1, (context) => ({
    target: hosts(...serversNamed(context, only)),
    args: { bytes: context.random.between(...PACKET_BYTES) },
  }));
  return storm({ ...times, kinds: [kind] });
}

const startTroubleOptions = {
  /** The services to choose from (default: the built-in servers; without any, all services). */
  only: optional<Only | undefined>(),
  /** How long the trouble lasts at most (default 1–5 s). */
  lastMs: withDefault<Span>([1_000, 5_000]),
  /** The share of runs in which the server closes connections instead of refusing them (default 0.5). */
  closing: withDefault(0.5),
};

/** The options of `startTrouble()`. */
export interface StartTroubleOptions extends OptionsOf<typeof startTroubleOptions> {}

/**
 * At the start of each run, one server refuses connections, or it closes the first one to three that it
 * accepts.
 * @throws BadFaultError if an option or a name is unknown, or a time or the share is wrong
 */
export function startTrouble(options: StartTroubleOptions = {}): Nemesis {
  const { only, lastMs, closing } = withDefaults('startTrouble()', options, startTroubleOptions);
  const percent = percentOf('closing', closing);
  return {
    faults: [...(percent < 100 ? [lateStart] : []), ...(percent > 0 ? [firstConnectionsClosed] : [])],
    drawEpisodes(context) {
      const { random, services = [] } = context;
      const builtIn = services.filter(({ kind }) => kind !== 'program' && kind !== 'balancer');
      const usual = builtIn.length > 0 ? builtIn.map(({ name }) => name) : undefined;
      const target = hosts(oneOf(serversNamed(context, only ?? usual), context.random));
      const episode = { when: { atUs: 0 }, durationUs: drawUs(lastMs, random), target };
      return random.below(100) < percent
        ? [{ ...episode, fault: firstConnectionsClosed.id, args: { count: random.between(1, CLOSED_MAX) } }]
        : [{ ...episode, fault: lateStart.id, args: {} }];
    },
  };
}
