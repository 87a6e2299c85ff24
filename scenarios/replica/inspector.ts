/** Lets each replica and client check itself after each input, and rehearses the recovery of replicas. */
import { replicaCodec } from '../../core/codec.ts';
import { broken, BrokenInvariant } from '../../core/invariants.ts';
import type { SelfCheckObservation } from '../../core/observe-traffic.ts';
import type { Envelope } from '../../core/observe.ts';
import type { SelfChecking } from '../../core/ports.ts';
import { Replica } from '../../core/replica/replica.ts';
import { hostName } from '../../properties/run/hosts.ts';
import { defined } from '../../core/assert.ts';
import type { SimDisk } from '../../sim/disk/disk.ts';
import { DELIVER, FSYNCED, SYNC_NOTICE, TIMER } from '../../sim/events.ts';
import type { Observer } from '../../sim/observer.ts';
import { streamOf, type Stream } from '../../sim/random/random.ts';
import { textOf } from '../../sim/steps.ts';
import type { Inspection } from '../engine/author/scenario.ts';
import { rehearseRecovery } from './rehearsal.ts';

/** The whole state is checked after one in so many inputs. If that fails, a second run finds the input. */
const WHOLE_STATE_EVERY = 128;
/**
 * A rehearsal costs as much as hundreds of events, and some seeds take a snapshot after each entry. So the
 * n-th usual change of a run is rehearsed with a chance of 4 in n, and of at least 1 in 32. Any other always
 * is.
 */
const USUAL_CHANGES = { first: 4, every: 32 };

/** One replica or client, in one boot. */
interface Watched {
  readonly part: SelfChecking;
  /** The same part, unless that is a client. */
  readonly replica: Replica | null;
  readonly disk: SimDisk;
  inputs: number;
  /** When its whole state was last found in order. */
  wholeAt: number;
  truncations: number;
  /** Whether its files were usual after their last change. */
  wasUsual: boolean;
  /** A broken invariant stays broken, and leads to others. */
  isBroken: boolean;
}

/** The first check comes early, for short runs. */
function isDue({ inputs }: Watched): boolean {
  return inputs % WHOLE_STATE_EVERY === WHOLE_STATE_EVERY / 8;
}

export function inspector(inspection: Inspection): Observer {
  const { world, show, groups, checksAllFromUs } = inspection;
  /** By host, then by group. */
  const parts: Watched[][] = [];
  /** By host: the count of its disk at its last change of shape. */
  const reshapings: number[] = [];
  let usualChanges = 0;
  let random: Stream | undefined;

  const input = (): string => {
    const { lastKind, lastSender, lastMessage, plan } = world();
    if (lastKind === TIMER) return 'a timer';
    if (lastKind === FSYNCED || lastKind === SYNC_NOTICE) return 'the end of an fsync';
    if (lastKind !== DELIVER) return 'its start';
    return `the message “${replicaCodec.describe(lastMessage)}” from ${hostName(lastSender, plan)}`;
  };

  const report = (
    kind: SelfCheckObservation['kind'],
    error: unknown,
    e: Envelope,
    sinceUs?: number,
  ): void => {
    const { invariant, values } =
      error instanceof BrokenInvariant
        ? error
        : broken('its state can be read and applied', { error: textOf(error) });
    show({ kind, breach: { invariant, values, input: input(), sinceUs } }, e);
  };

  const checkState = (watched: Watched, e: Envelope): void => {
    let sinceUs: number | undefined;
    try {
      watched.part.checkInvariants();
      watched.inputs += 1;
      if (!isDue(watched) && e.at < checksAllFromUs) return;
      if (e.at < checksAllFromUs) sinceUs = watched.wholeAt;
      watched.part.checkWholeState();
    } catch (error) {
      watched.isBroken = true;
      return report('stateChecked', error, e, sinceUs);
    }
    watched.wholeAt = e.at;
    // A second run must count the same, or it would show in the reports.
    if (isDue(watched)) show({ kind: 'stateChecked', breach: null }, e);
  };

  const rehearse = (replica: Replica, watched: Watched, e: Envelope): void => {
    const { disk } = watched;
    reshapings[e.node] = disk.reshapings;
    watched.truncations = replica.truncations;
    // The replica cannot know of damage before its next start.
    if (disk.isDamagedSinceMount) return;
    const { plan, servers } = world();
    random ??= streamOf(plan.seed, 'rehearsals');
    const isUsual = watched.wasUsual && replica.hasUsualFiles;
    watched.wasUsual = replica.hasUsualFiles;
    if (isUsual) {
      usualChanges += 1;
      const { first, every } = USUAL_CHANGES;
      if (random.below(Math.min(usualChanges, first * every)) >= first) return;
    }
    const own = groups.filter(({ id }) => id === e.group);
    try {
      rehearseRecovery(replica, {
        node: e.node,
        boot: e.boot,
        servers,
        disk,
        random,
        start: (ports) => inspection.process(ports, own),
      });
    } catch (error) {
      return report('recoveryRehearsed', error, e);
    }
    show({ kind: 'recoveryRehearsed', breach: null }, e);
  };

  return {
    inspect(part, e) {
      const ofHost = (parts[e.node] ??= []);
      let watched = ofHost[e.group];
      if (watched?.part !== part) {
        const { disk } = defined(world().hosts[e.node], 'a part of the core has a host');
        const replica = part instanceof Replica ? part : null;
        watched = {
          part,
          replica,
          disk,
          inputs: 0,
          wholeAt: e.at,
          truncations: 0,
          wasUsual: true,
          isBroken: false,
        };
        ofHost[e.group] = watched;
        // A first start leaves an empty log.
        if (e.boot === 1) reshapings[e.node] = disk.reshapings;
      }
      if (!watched.isBroken) checkState(watched, e);
      const { replica, disk } = watched;
      if (replica === null || watched.isBroken) return;
      if (disk.reshapings !== reshapings[e.node] || replica.truncations !== watched.truncations)
        rehearse(replica, watched, e);
    },
  };
}
