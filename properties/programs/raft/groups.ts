/** Sorts the messages and notes of a run into the groups of a user's Raft. Most Rafts have one group. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../../property.ts';
import { Group } from './group.ts';
import type { Passage } from './passage.ts';

export class Groups implements Watch {
  /** By the name that their messages give them. */
  readonly #named = new Map<string | null, Group>();
  /** While the paths or ports of messages may stand for several groups: the messages of each alone. */
  readonly #apart = new Map<string | null, Group>();
  readonly #unread = new Map<number, readonly (readonly [Group, Passage])[]>();
  /** By host. */
  readonly #startedUs = new Map<number, number>();
  readonly #unreadable = new Map<number, number>();
  #healedUs = Infinity;
  #areApart = false;

  readonly on: Handlers = {
    raftSent: (sent, envelope) => this.#sent(sent, envelope),
    raftGot: (got, envelope) => this.#got(got, envelope),
    started: (_, { node, at }) => {
      this.#startedUs.set(node, at);
      for (const group of this.#all) group.started(node, at);
    },
    crashed: (_, envelope) => this.#stopped(envelope),
    exited: (_, envelope) => this.#stopped(envelope),
    healed: (_, { at }) => {
      this.#healedUs = at;
      for (const group of this.#all) group.healed(at);
    },
    recorded: ({ protocol: note }, { node, at }) => {
      // Notes and messages may name a group differently, so only the notes of a single group count.
      if (note !== undefined && 'group' in note && note.group === null && this.#named.size === 1)
        for (const group of this.#named.values()) group.noted(node, note, at);
    },
  };

  static of(context: WatchContext): Groups {
    return context.shared('raft-livelocks', () => new Groups());
  }

  /** Those that the checkers look at. */
  get checked(): readonly Group[] {
    return [...(this.#areApart ? this.#apart : this.#named).values()];
  }

  get #all(): readonly Group[] {
    return [...this.#named.values(), ...this.#apart.values()];
  }

  #sent(sent: ObservationOf<'raftSent'>, { node: from, at: sentUs }: Envelope): void {
    const { number, to, apart } = sent;
    if (to === from) return;
    this.#areApart = apart?.mayNamePeers === false;
    const readings = [
      [this.#named, sent] as const,
      ...(apart === undefined ? [] : [[this.#apart, apart] as const]),
    ];
    const heard = readings.map(([groups, { message, shows, doubt }]) => {
      const group = groups.getOrInsertComputed(message.group, () => this.#newGroup());
      const passage = { number, from, to, message, sentUs, readUs: Infinity, followsUnreadable: false };
      group.isInDoubt = doubt === 'groups' || apart?.mayNamePeers === true;
      group.sent(passage, shows);
      return [group, passage] as const;
    });
    this.#unread.set(number, heard);
  }

  #got({ number, traffic }: ObservationOf<'raftGot'>, { node, at }: Envelope): void {
    const heard = this.#unread.get(number);
    // The network has repeated it.
    if (heard === undefined) return;
    this.#unread.delete(number);
    const unreadable = traffic?.unreadable ?? 0;
    for (const [group, passage] of heard) {
      passage.readUs = at;
      passage.followsUnreadable = unreadable > (this.#unreadable.get(node) ?? 0);
      group.read(passage, traffic);
    }
    this.#unreadable.set(node, unreadable);
  }

  #stopped({ node, at }: Envelope): void {
    for (const group of this.#all) group.stopsLeading(node, at);
  }

  #newGroup(): Group {
    const group = new Group();
    group.healed(this.#healedUs);
    for (const [host, atUs] of this.#startedUs) group.started(host, atUs);
    return group;
  }
}
