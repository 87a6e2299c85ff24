/** Counts the operations, terms and faults of a run. */
import type { Handlers } from '../../../properties/property.ts';
import type { Watchers } from '../../../properties/watchers.ts';
import { JUST_ENDED_US } from '../../../reports/result/finding-faults.ts';
import type { FaultData } from '../../../reports/result/tally.ts';
import { partitionFaults } from '../../../sim/faults/nemesis/partitions.ts';
import type { World } from '../../../sim/world.ts';
import type { RunCounts } from './run-contract.ts';

/** An upper bound for the number of hosts. */
const HOSTS_BOUND = 1_024;

export class Tally {
  readonly counts = { open: 0, ok: 0, fail: 0, info: 0, snapshotsInstalled: 0, partitionsOfRounds: 0 };
  readonly #terms = new Map<number, number>();
  readonly inForce: { fault: string; hosts: readonly number[]; fromUs: number; toUs: number }[] = [];
  readonly #active = new Map<number, number>();
  readonly #firstAsker: number;

  /** @param firstAsker first host whose operations count: a client, or server 0 if there are no clients */
  constructor(firstAsker: number) {
    this.#firstAsker = firstAsker;
  }

  readonly on: Handlers = {
    // Servers may emit these observations for their own purposes; only operations of clients count.
    invoked: (_, { node }) => {
      if (node >= this.#firstAsker) this.counts.open += 1;
    },
    completed: ({ outcome }, { node }) => {
      if (node < this.#firstAsker) return;
      // A system may report an end without a beginning.
      if (this.counts.open > 0) this.counts.open -= 1;
      this.counts[outcome] += 1;
    },
    termChanged: (o, e) => {
      this.#terms.set(e.group * HOSTS_BOUND + e.node, o.term);
    },
    recovered: (o, e) => {
      this.#terms.set(e.group * HOSTS_BOUND + e.node, o.term);
    },
    snapshotRestored: (o) => {
      if (o.from === 'leader') this.counts.snapshotsInstalled += 1;
    },
    roundBegan: ({ failing }) => {
      if (failing.length > 0) this.counts.partitionsOfRounds += 1;
    },
    faultStarted: (o, e) => {
      this.#active.set(o.episode, this.inForce.length);
      this.inForce.push({ fault: o.fault, hosts: [...o.targets], fromUs: e.at, toUs: Infinity });
    },
    faultEnded: (o, e) => {
      const at = this.#active.get(o.episode);
      const ended = at === undefined ? undefined : this.inForce[at];
      if (ended !== undefined) ended.toUs = e.at;
    },
  };

  finalTerms(): number {
    let sum = 0;
    for (const term of this.#terms.values()) sum += term;
    return sum;
  }
}

/** Faults active at this time or in the two seconds before. */
export function faultsAround(faults: readonly FaultData[], atUs: number): FaultData[] {
  return faults.filter((fault) => fault.fromUs <= atUs && fault.toUs >= atUs - JUST_ENDED_US);
}

/** @param faults how often each has fired */
export function countsOf(
  world: World,
  watchers: Watchers,
  tally: Tally,
  faults: Record<string, number>,
): RunCounts {
  const { stats } = world;
  return {
    observations: watchers.observations,
    operationsOk: tally.counts.ok,
    operationsFail: tally.counts.fail,
    operationsInfo: tally.counts.info,
    operationsOpen: tally.counts.open,
    operationsShown: watchers.shownOperations,
    operationsChecked: watchers.checkedOperations,
    messagesSent: stats.messagesSent,
    messagesLost: stats.messagesLost,
    crashes: stats.crashes,
    crashesInFsync: stats.crashesInFsync,
    partitions: partitionFaults.reduce((sum, id) => sum + (faults[id] ?? 0), tally.counts.partitionsOfRounds),
    activeRuns: world.isActive ? 1 : 0,
    finalTerm: tally.finalTerms(),
    snapshotsInstalled: tally.counts.snapshotsInstalled,
    bytesWritten: stats.bytesWritten,
  };
}
