/**
 * Tracks the members of the system under test, which it reports itself:
 * `emit({ kind: 'members', members: [2, 3, 4] })`. The last report counts, from any host. Without one, all
 * servers are members. The healed quorum must consist of members. During a change of members there may be two
 * lists, `[[0, 1, 2], [2, 3, 4]]`, and a majority of each is healed.
 */
import type { Observation, Random } from '../core/ports.ts';
import type { WorldPlan } from './plan.ts';

/** Kind of the observation. */
export const MEMBERS = 'members';

interface Change {
  readonly kind: 'membersChanged';
  /** The index of its entry. */
  readonly since: number;
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
}

export class Members {
  private readonly plan: WorldPlan;
  private readonly random: () => Random;
  private lists: readonly (readonly number[])[] = [];
  /** The latest change of members that each replica knows, and the highest committed index. */
  private readonly changes = new Map<number, Change>();
  private committed = 0;
  private healed: readonly number[] | null = null;

  /** @param random called only if the planned quorum is not a quorum of the members */
  constructor(plan: WorldPlan, random: () => Random) {
    this.plan = plan;
    this.random = random;
  }

  /** @throws TypeError unless these are servers, or lists of servers */
  named(observation: Observation): void {
    const { members } = observation as { readonly members?: unknown };
    const given: readonly unknown[] = Array.isArray(members) ? members : [];
    const lists: readonly unknown[] = given.some(Array.isArray) ? given : [given];
    if (!lists.every((list) => isServers(list, this.plan.servers))) {
      throw new TypeError(
        `emit({ kind: 'members' }) takes members: [0, 1, 2], servers below ${this.plan.servers}, or two such lists while they change; got ${JSON.stringify(members)}`,
      );
    }
    this.lists = lists as readonly (readonly number[])[];
  }

  /**
   * Follows the built-in Raft. A replica goes by a change of members that is not committed, even if the
   * present leader has never heard of it. Without a majority of those members, it may block each election.
   */
  noticed(host: number, observation: Observation, kind = observation.kind): void {
    if (kind === 'committed')
      this.committed = Math.max(this.committed, (observation as { index: number }).index);
    else if (kind === 'membersChanged') this.changes.set(host, observation as Change);
  }

  /**
   * The hosts that are healed first: the planned ones, and as many more members as a majority of each list
   * needs. Decided at the first call.
   */
  quorum(): readonly number[] {
    if (this.healed !== null) return this.healed;
    const chosen = [...this.plan.phases.quorum];
    const open = [...this.changes.values()].filter(({ since }) => since > this.committed);
    const ofChanges = open
      .flatMap(({ voters, outgoing }) => [outgoing, voters])
      .filter((list) => list.length > 0);
    for (const list of [...this.lists, ...ofChanges]) {
      const lacking = (): boolean =>
        list.filter((server) => chosen.includes(server)).length <= list.length >>> 1;
      while (lacking()) {
        const others = list.filter((server) => !chosen.includes(server));
        const whole = others.filter((server) => this.plan.atlas?.includes(server) !== true);
        const from = whole.length > 0 ? whole : others;
        chosen.push(from[this.random().below(from.length)] as number);
      }
    }
    this.healed = chosen.sort((a, b) => a - b);
    return this.healed;
  }

  rest(): readonly number[] {
    const rest: number[] = [];
    for (let host = 0; host < this.plan.servers + this.plan.clients; host += 1) {
      if (!this.quorum().includes(host)) rest.push(host);
    }
    return rest;
  }
}

function isServers(list: unknown, servers: number): list is readonly number[] {
  return (
    Array.isArray(list) &&
    list.length > 0 &&
    new Set(list).size === list.length &&
    list.every((server) => Number.isInteger(server) && server >= 0 && server < servers)
  );
}
