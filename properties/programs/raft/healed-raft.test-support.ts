/**
 * Feeds written-down messages to the checkers for livelocks. The hosts are a, b and c. The run begins after
 * its faults: a leads term 1, all have entry 1, and the election timeout is 200 ms.
 */
import type { RaftMessage } from '../../../core/observe-messages.ts';
import type { Observation } from '../../../core/observe.ts';
import type { Finding } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { Watchers } from '../../watchers.ts';
import { electionsEnd, followersCatchUp } from './livelocks.ts';

export type Host = 'a' | 'b' | 'c';
const hostNames = ['a', 'b', 'c'];
const HEARTBEAT_MS = 50;

export interface Append {
  /** Null: it names no place in the log, as a heartbeat of etcd. */
  readonly after: number | null;
  /** The last of its entries. Default: it has none. */
  readonly upTo?: number;
  readonly commit?: number;
}

export class HealedRaft {
  readonly watchers: Watchers;
  leader: Host = 'a';
  term = 1;
  /** How long messages take. Infinity: they are lost. */
  delayMs = 0;
  /** The messages to c that Stormglass could not read. */
  unreadable = 0;
  #at = 0;
  #number = 0;

  constructor(more: readonly Property[] = [], timeoutMs = 200) {
    const facts = { progressBoundUs: 0, rhoPpm: 0, maxStates: 0, searchAnyway: false };
    const properties = [followersCatchUp, electionsEnd, ...more];
    this.watchers = new Watchers(properties, { servers: [0, 1, 2], hosts: 3, hostNames, ...facts });
    for (const host of ['a', 'b', 'c'] as const) this.see(host, { kind: 'started' });
    this.wait(timeoutMs).asks('a', 'b', true).appends('b', { after: 0, upTo: 1 });
    this.appends('c', { after: 0, upTo: 1 }).see('a', { kind: 'healed', phase: 'all', hosts: [0, 1, 2] });
  }

  get nowMs(): number {
    return this.#at / 1_000;
  }

  get finding(): Finding {
    return this.watchers.findings[0]!;
  }

  wait(ms: number): this {
    this.#at += ms * 1_000;
    return this;
  }

  see(host: Host, observation: Observation): this {
    this.watchers.observe(observation, this.#envelope(host));
    return this;
  }

  notes(host: Host, name: 'raft.appended' | 'raft.applied', index: number): this {
    const entry = { index, term: 1, command: null };
    const protocol = { name, group: null, ...entry, entries: [entry] };
    return this.see(host, { kind: 'recorded', name, fields: {}, number: 0, program: 1, protocol });
  }

  send(from: Host, to: Host, fields: object): this {
    const message = { term: this.term, group: null, ...fields } as RaftMessage;
    const number = (this.#number += 1);
    const shows = 'entries' in message ? [{ name: 'raft.appended', entries: message.entries }] : [];
    this.see(from, { kind: 'raftSent', number, to: hostNames.indexOf(to), message, shows, doubt: null });
    if (this.delayMs === Infinity) return this;
    const traffic = { unreadable: to === 'c' ? this.unreadable : 0, replies: number };
    return this.wait(this.delayMs).see(to, { kind: 'raftGot', number, message, traffic });
  }

  /** @param isSuccess null: no reply comes */
  appends(to: Host, { after, upTo, commit = 1 }: Append, isSuccess: boolean | null = true): this {
    const entries = [];
    for (let index = (after ?? 0) + 1; index <= (upTo ?? 0); index += 1)
      entries.push({ index, term: this.term, command: null });
    this.send(this.leader, to, { type: 'AppendEntries', prevIndex: after, prevTerm: 1, entries, commit });
    if (isSuccess === null) return this;
    return this.send(to, this.leader, { type: 'AppendReply', isSuccess, upTo: upTo ?? after });
  }

  snapshot(lastIndex: number, part = 0): this {
    return this.send(this.leader, 'c', { type: 'InstallSnapshot', lastIndex, part });
  }

  /** @param isGranted null: no reply comes */
  asks(candidate: Host, voter: Host, isGranted: boolean | null, fields: object = {}): this {
    const common = { isPreVote: false, ...fields };
    this.send(candidate, voter, { type: 'RequestVote', lastIndex: 1, lastTerm: 1, ...common });
    if (isGranted === null) return this;
    return this.send(voter, candidate, { type: 'VoteReply', isGranted, ...common });
  }

  /**
   * Takes turns for as long as the checkers wait.
   * @returns the rule of the first finding, or else `passed` or `not checked`
   */
  repeat(turn: (run: this, count: number) => unknown, everyMs = HEARTBEAT_MS): string {
    let count = 0;
    do turn(this.wait(everyMs), count++);
    while (this.watchers.waits(this.#envelope('a'), 0) && this.watchers.findings.length === 0);
    if (this.watchers.findings.length > 0) return this.finding.rule!;
    this.watchers.end(this.#envelope('a'));
    return this.watchers.counters.taken()?.['raft-livelocks'] === undefined ? 'passed' : 'not checked';
  }

  /** The same, while b has all entries up to this one, and knows that they are committed. */
  repeatBehind(last: number, turn: (run: this, count: number) => unknown, everyMs?: number): string {
    this.appends('b', { after: 1, upTo: last });
    return this.repeat((run, count) => turn(run.appends('b', { after: last, commit: last }), count), everyMs);
  }

  #envelope(host: Host) {
    return { at: this.#at, node: hostNames.indexOf(host), group: 0, boot: 1, seq: this.#number };
  }
}
