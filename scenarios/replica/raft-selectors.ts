/**
 * Selectors for the servers of a Raft cluster. They depend only on observations, so that a repro can pin
 * their choice. If a run has several groups, a name means the server of a group drawn at random, or of the
 * next group that has one.
 */
import type { Group } from '../../core/groups/host.ts';
import type { Envelope, Observation } from '../../core/observe.ts';
import type { Random } from '../../core/ports.ts';
import { Leaders } from '../../properties/run/leaders.ts';
import type { Selectors } from '../../sim/faults/faults.ts';
import type { WorldPlan } from '../../sim/plan.ts';

/** Names and their meanings. */
export const raftSelectors = {
  leader: 'The running server that is the leader with the highest term.',
  follower: 'A running server that does not lead, chosen at random.',
  'most-behind': 'The running follower with the lowest commit index.',
};

export class RaftSelectors implements Selectors {
  readonly #leaders = new Leaders();
  /**
   * Only crashes count as down. Hosts that are paused, or whose replica has stopped, can still be selected.
   */
  readonly #down: boolean[] = [];
  readonly #committed: number[] = [];
  readonly #voters: readonly number[] | null;

  /** @param voters voters of a group; null: all servers */
  constructor(voters: readonly number[] | null = null) {
    this.#voters = voters;
  }

  /**
   * @param kind kind of the observation. The world passes it on, because reading it from objects of many
   *   shapes is slow
   */
  observe(observation: Observation, envelope: Envelope, kind: string = observation.kind): void {
    const { node } = envelope;
    switch (kind) {
      case 'leaderElected':
      case 'steppedDown':
      case 'stopped':
        this.#leaders.observe(observation, envelope);
        break;
      case 'crashed':
        this.#leaders.observe(observation, envelope);
        this.#committed[node] = 0;
        this.#down[node] = true;
        break;
      case 'started':
        this.#down[node] = false;
        break;
      case 'committed':
        this.#committed[node] = (observation as { index: number }).index;
        break;
      default:
    }
  }

  resolve(name: string, random: Random, plan: WorldPlan): readonly number[] {
    const voters = this.#voters ?? [...Array(plan.servers).keys()];
    const leader = this.#leader(voters);
    if (name === 'leader') return leader < 0 ? [] : [leader];
    const others: number[] = [];
    for (const host of voters) {
      if (host !== leader && this.#down[host] !== true) others.push(host);
    }
    if (others.length === 0) return [];
    if (name === 'follower') return [others[random.below(others.length)] as number];
    if (name === 'most-behind') {
      let behind = others[0] as number;
      for (const host of others) {
        if ((this.#committed[host] ?? 0) < (this.#committed[behind] ?? 0)) behind = host;
      }
      return [behind];
    }
    throw new Error(`no selector "${name}"; there are ${Object.keys(raftSelectors).join(', ')}`);
  }

  /**
   * Differs from `Leaders.current`: after the newest leader is lost, an older one that was cut off is
   * selected. Plans and repros depend on that.
   */
  #leader(voters: readonly number[]): number {
    let leader = -1;
    let term = 0;
    for (const host of voters) {
      const leads = this.#leaders.termOf(host);
      if (leads > term) {
        term = leads;
        leader = host;
      }
    }
    return leader;
  }
}

export class GroupSelectors implements Selectors {
  readonly #groups: readonly { readonly id: number; readonly selectors: RaftSelectors }[];

  readonly #byId: ReadonlyMap<number, RaftSelectors>;

  /** @param make selectors of a group, by its voters */
  constructor(groups: readonly Group[], make = (voters: readonly number[]) => new RaftSelectors(voters)) {
    this.#groups = groups.map(({ id, voters }) => ({ id, selectors: make(voters) }));
    this.#byId = new Map(this.#groups.map(({ id, selectors }) => [id, selectors]));
  }

  observe(observation: Observation, envelope: Envelope, kind: string = observation.kind): void {
    // These events of a host concern all its groups.
    const ofHost = kind === 'crashed' || kind === 'started';
    if (ofHost) for (const { selectors } of this.#groups) selectors.observe(observation, envelope, kind);
    else this.#byId.get(envelope.group)?.observe(observation, envelope, kind);
  }

  resolve(name: string, random: Random, plan: WorldPlan): readonly number[] {
    const count = this.#groups.length;
    const first = random.below(count);
    for (let i = 0; i < count; i += 1) {
      const found = this.#groups[(first + i) % count]?.selectors.resolve(name, random, plan) ?? [];
      if (found.length > 0) return found;
    }
    return [];
  }
}
