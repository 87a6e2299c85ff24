/**
 * Lets faults aim at the roles that programs have noted with `stormglass/notes`, or shown by their messages.
 */
import type { RaftNote } from '../../../core/observe-notes.ts';
import type { Envelope, Observation, ObservationOf } from '../../../core/observe.ts';
import type { Random } from '../../../core/ports.ts';
import { Entries, isSameUser, releasedBy, type LockUser } from '../../../properties/data/lock-releases.ts';
import {
  endsPrograms,
  notesShownBy,
  protocolNoteIn,
  recorderIn,
} from '../../../properties/run/protocol-notes.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import type { Selectors } from '../../../sim/faults/faults.ts';

export const notedSelectorNames: readonly string[] = ['leader', 'follower', 'lock-holder', 'waiter'];

/** The roles that the running programs of one host have noted. */
interface Roles {
  isReplica: boolean;
  /** By group: the last term that it has led. */
  readonly terms: Map<string | null, number>;
  /** The barriers at which it waits, with their participants. */
  readonly waits: Set<string>;
}

interface Lease {
  readonly grant: LockUser;
  readonly host: number;
  readonly untilUs: number;
  readonly entries: Entries;
}

/** The note that a replica of `group()` would make, if it were a user's program. */
function noteOfGroup(observation: Observation): RaftNote | undefined {
  if (observation.kind !== 'inGroup') return undefined;
  const { group, observation: own } = observation as ObservationOf<'inGroup'>;
  if (own.kind === 'recovered') return { name: 'raft.recovered', group, entries: [] };
  return own.kind === 'leaderElected' ? { name: 'raft.leads', group, term: own.term as number } : undefined;
}

export class NotedSelectors implements Selectors {
  readonly #hosts = new Map<number, Roles>();
  /** By group. */
  readonly #highestTerms = new Map<string | null, number>();
  #leases: Lease[] = [];
  #nowUs = 0;

  observe(observation: Observation, { node, at }: Envelope): void {
    this.#nowUs = at;
    if (endsPrograms(observation)) {
      this.#hosts.delete(node);
      this.#endLeases(({ host }) => host === node);
    }
    if (observation.kind === 'recorderEnded')
      this.#endLeases(({ grant }) => grant.process === recorderIn(observation, node));
    const note = protocolNoteIn(observation) ?? notesShownBy(observation)[0] ?? noteOfGroup(observation);
    if (note === undefined) return;
    const roles = this.#hosts.getOrInsertComputed(node, (): Roles => ({
      isReplica: false,
      terms: new Map(),
      waits: new Set(),
    }));
    if ('group' in note) roles.isReplica = true;
    if (note.name === 'raft.leads') {
      roles.terms.set(note.group, note.term);
      this.#highestTerms.set(note.group, Math.max(note.term, this.#highestTerms.get(note.group) ?? 0));
    } else if ('holder' in note) {
      const user = { ...note, process: recorderIn(observation, node) };
      if (user.name === 'lock.acquired') {
        const earlier = this.#leases.find(({ grant }) => isSameUser(grant, user));
        earlier?.entries.enter(user);
        this.#endLeases((lease) => lease === earlier);
        const entries = earlier?.entries ?? new Entries();
        this.#leases.push({ grant: user, host: node, untilUs: at + (user.ttlUs ?? Infinity), entries });
      } else {
        const ended = releasedBy(user, this.#leases).filter(({ entries }) => entries.leave(user));
        this.#endLeases((lease) => ended.includes(lease));
      }
    } else if ('barrier' in note) {
      const key = `${note.barrier} ${note.participant}`;
      if (note.name === 'barrier.released') roles.waits.delete(key);
      else roles.waits.add(key);
    }
  }

  resolve(name: string, random: Random): readonly number[] {
    const hosts = [...this.#hosts]
      .filter(([host, roles]) => this.#has(name, host, roles))
      .map(([host]) => host);
    return hosts.length === 0 ? [] : [oneOf(hosts, random)];
  }

  #endLeases(hasEnded: (lease: Lease) => boolean): void {
    this.#leases = this.#leases.filter((lease) => !hasEnded(lease));
  }

  #has(role: string, host: number, { isReplica, terms, waits }: Roles): boolean {
    if (role === 'lock-holder')
      return this.#leases.some((one) => one.host === host && one.untilUs > this.#nowUs);
    if (role === 'waiter') return waits.size > 0;
    // No note says that a leader has stepped down, so only the newest one counts.
    const leads = [...terms].some(([group, term]) => term === this.#highestTerms.get(group));
    return role === 'leader' ? leads : role === 'follower' && isReplica && !leads;
  }
}
