/** Adds up the answers of the members to the status of their group. */
import { majorityOf } from '../../raft/quorum.ts';
import type { MachineStatus, ReplicaStatus } from '../running-replica.ts';
import { showDigest, showDigests, verdictOf } from './digests.ts';
import { splitAlarm } from './state-check.ts';

/** One member of a group. A field is `null` if the member is unreachable, or too old to tell. */
export interface MemberStatus {
  /** `null` if no replica could name the members, and none answers at this address. */
  readonly id: number | null;
  readonly address: string;
  readonly votes: boolean;
  readonly role: ReplicaStatus['role'] | 'unreachable';
  /** The level of its release: 1 before 0.3.0, 2 since then, 3 since `status` exists. */
  readonly level: number | null;
  readonly term: number | null;
  /** The last entry that its state contains. */
  readonly applied: number | null;
  /** How many entries it is behind the member that has committed most. */
  readonly lag: number | null;
  /** The digest of its state after the entry `digestIndex`. All who still know it show the same entry. */
  readonly digest: string | null;
  readonly digestIndex: number | null;
  /** The state machine that it runs; also `null` if it has none. */
  readonly machine: MachineStatus | null;
  /** Why it is unreachable, or serves no reads although the group has a quorum. */
  readonly problem: string | null;
}

/** The state of a group, as its members tell it. */
export interface GroupStatus {
  /** `degraded`: the group works, and a member has a problem. `unavailable`: it has no quorum. */
  readonly health: 'healthy' | 'degraded' | 'unavailable' | 'alarm';
  /** A member has just served a linearizable read, so a majority follows one leader. */
  readonly quorum: boolean;
  /** `null` without a quorum. */
  readonly leader: number | null;
  readonly term: number | null;
  readonly voters: { readonly all: number; readonly reachable: number; readonly needed: number };
  /** Each alarm begins with its code, and says what to do. */
  readonly alarms: readonly string[];
  /** The group began with 0.11.0 or older, and a member still admits all users of its machine. */
  readonly isOpen: boolean;
  readonly replicas: readonly MemberStatus[];
  /** If false, no replica could name the members, and the given addresses stand for the voters. */
  readonly knowsMembers: boolean;
}

/** The answers of one member. */
export interface Sighting extends Pick<MemberStatus, 'id' | 'address' | 'votes' | 'level' | 'problem'> {
  /** The leader that it knows; −1 for none. */
  readonly leader: number;
  /** The entry at which it served a read; `null` if it did not. */
  readonly read: number | null;
  /** `null` for older releases. */
  readonly status: ReplicaStatus | null;
}

/** @param digests of the members' states after the entry `index`, in the order of `seen` */
export function summaryOf(
  seen: readonly Sighting[],
  index: number,
  digests: readonly (number | null)[],
): Omit<GroupStatus, 'knowsMembers'> {
  const serving = seen.filter(({ read }) => read !== null);
  const quorum = serving.length > 0;
  const [newest] = serving
    .filter(({ leader }) => leader >= 0)
    .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0));
  const committed = Math.max(...seen.map(({ status, read }) => status?.commitIndex ?? read ?? 0));
  const replicas = seen.map((one, i): MemberStatus => {
    const { id, address, votes, level, status, read } = one;
    const applied = status?.applied ?? read;
    const compared = digests[i] ?? null;
    return {
      id,
      address,
      votes,
      role: roleOf(one),
      level,
      term: status?.term ?? null,
      applied,
      lag: applied === null ? null : committed - applied,
      digest: compared === null ? (status?.digest ?? null) : showDigest(compared),
      digestIndex: compared === null ? (status?.applied ?? null) : index,
      machine: status?.machine ?? null,
      problem: one.problem ?? (quorum && read === null ? whyNoReads(one) : null),
    };
  });
  const alarms = alarmsOf(seen, index, digests);
  const voters = seen.filter(({ votes }) => votes);
  const working = replicas.every(({ problem }) => problem === null) ? 'healthy' : 'degraded';
  return {
    health: alarms.length > 0 ? 'alarm' : quorum ? working : 'unavailable',
    quorum,
    leader: newest?.leader ?? null,
    term: newest?.status?.term ?? null,
    voters: {
      all: voters.length,
      reachable: voters.filter(({ problem }) => problem === null).length,
      needed: majorityOf(voters.length),
    },
    alarms,
    isOpen: seen.some(({ status }) => status?.admits === 'localUsers'),
    replicas,
  };
}

function roleOf({ id, votes, problem, leader, status }: Sighting): MemberStatus['role'] {
  if (problem !== null) return 'unreachable';
  return status?.role ?? (leader === id ? 'leader' : votes ? 'follower' : 'learner');
}

function whyNoReads({ leader }: Sighting): string {
  return leader < 0 ? 'it knows no leader' : 'it knows the leader, and served no read in time';
}

/** Replicas that cannot reach each other raise no alarm, so the digests are compared here, too. */
function alarmsOf(seen: readonly Sighting[], index: number, found: readonly (number | null)[]): string[] {
  const digests = new Map(
    seen.flatMap(({ id }, i) => (id === null || found[i] == null ? [] : [[id, found[i]] as const])),
  );
  const incoming = seen.flatMap(({ id, votes }, i) => (votes ? (id ?? seen.length + i) : []));
  const verdicts = [...digests.keys()].map(
    (id) => [id, verdictOf({ incoming, outgoing: [], learners: [] }, id, digests)] as const,
  );
  if (verdicts.some(([, verdict]) => verdict === 'split')) return [splitAlarm(index, digests)];
  const outvoted = verdicts.flatMap(([id, verdict]) => (verdict === 'outvoted' ? id : []));
  if (outvoted.length === 0) return seen.flatMap(({ status }) => status?.alarms ?? []).slice(0, 1);
  return [
    `STATE_DIFFERS: the state of replica ${outvoted.join(', ')} is not that of the majority: ${showDigests(index, digests)}. It stops when it reaches the others. Replace it.`,
  ];
}
