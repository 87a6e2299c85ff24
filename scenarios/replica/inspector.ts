/** Lets each replica and client check itself after each input, and rehearses the recovery of replicas. */
import { replicaCodec } from '../../core/codec.ts';
import { BrokenInvariant, type SelfChecking } from '../../core/invariants.ts';
import type { SelfCheckObservation } from '../../core/observe-traffic.ts';
import type { Envelope } from '../../core/observe.ts';
import { Replica } from '../../core/replica/replica.ts';
import { defined } from '../../sim/defined.ts';
import { DELIVER, FSYNCED, SYNC_NOTICE, TIMER } from '../../sim/events.ts';
import type { Observer } from '../../sim/observer.ts';
import { hostName } from '../../sim/plan.ts';
import { streamOf } from '../../sim/random/random.ts';
import type { Inspection } from '../engine/author/scenario.ts';
import { rehearseRecovery } from './rehearsal.ts';

/** The whole state is checked after one in so many inputs. If that fails, a second run finds the input. */
const WHOLE_STATE_EVERY = 64;
/** A host with more groups than this rehearses only a share of its changes, because each copies its disk. */
const GROUPS_ALWAYS_REHEARSED = 4;

/** One replica or client, in one boot. */
interface Watched {
  readonly part: SelfChecking;
  inputs: number;
  /** When its whole state was last found in order. */
  wholeAt: number;
  truncations: number;
  /** A broken invariant stays broken, and leads to others. */
  isBroken: boolean;
}

/** One host, in one boot. */
interface Boot {
  readonly number: number;
  /** By group. */
  readonly parts: Watched[];
  /** The count of its disk at the last rehearsal. */
  reshapings: number;
}

export function inspector(inspection: Inspection): Observer {
  const { world, show, groups, checksAllFromUs } = inspection;
  const boots: Boot[] = [];
  let sender = 0;
  let message: unknown = null;

  const input = (): string => {
    const { lastKind, plan } = world();
    if (lastKind === TIMER) return 'a timer';
    if (lastKind === FSYNCED || lastKind === SYNC_NOTICE) return 'the end of an fsync';
    if (lastKind !== DELIVER) return 'its start';
    return `the message “${replicaCodec.describe(message)}” from ${hostName(sender, plan)}`;
  };

  const report = (kind: SelfCheckObservation['kind'], error: unknown, e: Envelope, sinceUs?: number): void => {
    if (!(error instanceof BrokenInvariant)) throw error;
    const { invariant, values } = error;
    show({ kind, breach: { invariant, values, input: input(), sinceUs } }, e);
  };

  const checkState = (watched: Watched, e: Envelope): void => {
    let sinceUs: number | undefined;
    try {
      watched.part.checkInvariants();
      watched.inputs += 1;
      if (watched.inputs % WHOLE_STATE_EVERY !== 1 && e.at < checksAllFromUs) return;
      if (e.at < checksAllFromUs) sinceUs = watched.wholeAt;
      watched.part.checkWholeState();
    } catch (error) {
      watched.isBroken = true;
      return report('stateChecked', error, e, sinceUs);
    }
    watched.wholeAt = e.at;
    // A second run must count the same, or it would show in the reports.
    if (watched.inputs % WHOLE_STATE_EVERY === 1) show({ kind: 'stateChecked', breach: null }, e);
  };

  const rehearse = (replica: Replica, watched: Watched, boot: Boot, e: Envelope): void => {
    const { disk } = defined(world().hosts[e.node], 'a replica has a host');
    const changes = disk.reshapings - boot.reshapings + replica.truncations - watched.truncations;
    if (changes === 0 || changes * GROUPS_ALWAYS_REHEARSED < groups.length) return;
    boot.reshapings = disk.reshapings;
    watched.truncations = replica.truncations;
    // The replica cannot know of damage before its next start.
    if (disk.isDamagedSinceMount) return;
    const { plan, servers } = world();
    const own = groups.filter(({ id }) => id === e.group);
    try {
      rehearseRecovery(replica, {
        node: e.node,
        boot: e.boot,
        servers,
        disk,
        random: streamOf(plan.seed, `rehearsal/${e.seq}`),
        start: (ports) => inspection.process(ports, own),
      });
    } catch (error) {
      return report('recoveryRehearsed', error, e);
    }
    show({ kind: 'recoveryRehearsed', breach: null }, e);
  };

  const bootOf = ({ node, boot: number }: Envelope): Boot => {
    if (boots[node]?.number === number) return boots[node];
    boots[node] = { number, parts: [], reshapings: 0 };
    return boots[node];
  };

  return {
    delivered(from, delivered) {
      sender = from;
      message = delivered;
    },
    inspect(part, e) {
      const boot = bootOf(e);
      let watched = boot.parts[e.group];
      if (watched?.part !== part) {
        watched = { part, inputs: 0, wholeAt: e.at, truncations: 0, isBroken: false };
        boot.parts[e.group] = watched;
      }
      if (!watched.isBroken) checkState(watched, e);
      if (!watched.isBroken && part instanceof Replica) rehearse(part, watched, boot, e);
    },
  };
}
