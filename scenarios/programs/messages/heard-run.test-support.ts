/**
 * Feeds written-down messages to the listener, and what it emits to the checkers. The hosts are a, b and c.
 */
import type { MessageObservation } from '../../../core/observe-messages.ts';
import type { Ports } from '../../../core/ports.ts';
import { NotedRun } from '../../../properties/from-notes/noted-run.test-support.ts';
import type { Write } from '../../../sim/programs/wire/go-recordings.test-support.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import { Payloads } from '../../../sim/programs/wire/payloads.ts';
import type { GoDecoder } from './go-decoder.ts';
import { RaftListener } from './listener.ts';
import type { ReadMessage } from './translation.ts';

export type Host = 'a' | 'b' | 'c';
const hosts: Host[] = ['a', 'b', 'c'];

export interface Append {
  /** The index and the term before the entries. */
  after?: [number, number];
  /** Each with its term and its command. */
  entries?: [number, unknown][];
  commit?: number;
}

export class HeardRun extends NotedRun {
  readonly listener: RaftListener;
  readonly sent: Extract<MessageObservation, { kind: 'raftSent' }>[] = [];
  readonly #boots = { a: 1, b: 1, c: 1 };
  #exchanges = 0;
  /** The path of requests for votes, and fields that all requests have. */
  votePath = '/vote';
  extra = {};

  constructor(message?: ReadMessage, go?: GoDecoder) {
    super();
    const programs = new Map(hosts.entries());
    this.listener = new RaftListener({
      programs,
      decodeGrpc: (payload) => go?.grpc(payload) ?? { bytes: payload.data },
      go,
      message,
    });
  }

  protected override usesEncoding(encoding: 'gRPC' | 'unknown'): boolean {
    return this.listener.encodings.has(encoding);
  }

  get finding() {
    return this.watchers.findings[0]!;
  }

  /** A datagram, or a body of HTTP, that its receiver reads at once. A Buffer is sent as it is. */
  send(from: Host, to: Host, json: unknown, way?: Partial<Payload>): this {
    const data = Buffer.isBuffer(json) ? json : Buffer.from(JSON.stringify(json));
    const transport = way === undefined ? 'UDP' : 'HTTP';
    const payload = {
      data,
      transport,
      route: '',
      exchange: null,
      isResponse: false,
      end: 0,
      ...way,
    } as const;
    const server = { host: hosts.indexOf(way?.isResponse ? from : to), port: 7000 };
    const sent = { payload, to: hosts.indexOf(to), server, connection: '', lines: [] };
    this.listener.sent(this.#portsOf(from), sent)?.(this.#portsOf(to));
    return this;
  }

  /** Each chunk is one write to a new connection of raw TCP. */
  writes(from: Host, to: Host, ...chunks: Uint8Array[]): this {
    const connection = new Payloads();
    for (const payload of chunks.flatMap((chunk) => connection.read(true, chunk)))
      this.send(from, to, null, payload);
    return this;
  }

  /** The writes of both ends to a new connection. */
  replays(client: Host, server: Host, writes: readonly Write[]): this {
    const connection = new Payloads(undefined, true);
    for (const { isClient, data } of writes)
      for (const payload of connection.read(isClient, data))
        this.send(isClient ? client : server, isClient ? server : client, null, payload);
    return this;
  }

  /** @param reply undefined: none comes */
  call(from: Host, to: Host, route: string, request: object, reply?: object): this {
    const exchange = (this.#exchanges += 1);
    this.send(from, to, { ...this.extra, ...request }, { route, exchange, isResponse: false });
    return reply === undefined ? this : this.send(to, from, reply, { route, exchange, isResponse: true });
  }

  votes(voter: Host, candidate: Host, term: number, [lastLogIndex, lastLogTerm] = [0, 0]): this {
    const request = { term, candidateId: candidate, lastLogIndex, lastLogTerm };
    return this.call(candidate, voter, this.votePath, request, { term, voteGranted: true });
  }

  /** @param success undefined: no reply comes */
  appends(leader: Host, to: Host, term: number, append: Append = {}, success?: boolean): this {
    const { after: [prevLogIndex, prevLogTerm] = [0, 0], entries = [], commit: leaderCommit = 0 } = append;
    const log = entries.map(([ofEntry, command]) => ({ term: ofEntry, command }));
    const request = { term, leaderId: leader, prevLogIndex, prevLogTerm, entries: log, leaderCommit };
    return this.call(leader, to, '/append', request, success === undefined ? undefined : { term, success });
  }

  /** The voter elects the leader, which sends a heartbeat to both others. */
  elects(voter: Host, leader: Host, term: number, last?: [number, number]): this {
    this.votes(voter, leader, term, last);
    for (const to of hosts) if (to !== leader) this.appends(leader, to, term, { after: last ?? [0, 0] });
    return this;
  }

  override restart(host: Host): this {
    this.#boots[host] += 1;
    return super.restart(host);
  }

  /** The rules that the evidence of the first finding is marked with. */
  get marks(): string[] {
    const numbers = this.finding.evidence.map(({ observation }) => observation?.['number']);
    return this.#breaches.filter(([number]) => numbers.includes(number)).map(([, rule]) => rule);
  }
  readonly #breaches: [number, string][] = [];

  #portsOf(host: Host): Ports {
    const emit: Ports['emit'] = (observation) => {
      const { number, breach } = observation as { number: number; breach?: { rule: string } | null };
      if (breach) this.#breaches.push([number, breach.rule]);
      if (observation.kind === 'raftSent') this.sent.push(observation as (typeof this.sent)[number]);
      this.see(host, observation);
    };
    return { node: hosts.indexOf(host), boot: this.#boots[host], emit } as Ports;
  }
}
