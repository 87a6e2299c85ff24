/**
 * Notes the kinds of request that programs send each other, without knowing what they mean. If `init raft`
 * cannot decode a Raft's messages, `roles.ts` tells the replicas from other programs by these patterns.
 */
import type { Ports } from '../../../core/ports.ts';
import { isRecord, jsonIn } from '../../../core/text/plain-data.ts';
import type { OnRead, SentPayload, Wiretap } from '../../../sim/programs/index.ts';
import type { SeenRequest } from './contract.ts';

/** What a program sends this soon after it has read a message is taken as a reaction to that. */
const REACTION_US = 5_000;

export class RequestWatch implements Wiretap {
  /** The messages, including responses, since it was last set to 0. */
  count = 0;
  /** By host: when it last read a message, on its own clock. */
  readonly #readUs = new Map<number, number>();
  readonly #programs: number;
  readonly #portsOf: (host: number) => readonly number[];
  readonly #requests = new Map<string, SeenRequest>();

  /**
   * @param programs how many hosts run one. They come first
   * @param portsOf in the order in which the host began to listen on them
   */
  constructor(programs: number, portsOf: (host: number) => readonly number[]) {
    this.#programs = programs;
    this.#portsOf = portsOf;
  }

  listensTo(host: number): boolean {
    return host < this.#programs;
  }

  sent({ node: from, clock }: Ports, { payload, to, server }: SentPayload): OnRead {
    this.count += 1;
    const isUnprompted = clock.monotonicUs() > (this.#readUs.get(from) ?? -Infinity) + REACTION_US;
    const isRequest = from !== to && !payload.isResponse && (server.host === to || isUnprompted);
    const kind = isRequest ? kindOf(payload, this.#portsOf(server.host).indexOf(server.port)) : null;
    if (kind !== null)
      this.#requests.set(`${from} ${to} ${kind} ${isUnprompted}`, { from, to, kind, isUnprompted });
    return (receiver) => this.#readUs.set(receiver.node, receiver.clock.monotonicUs());
  }

  get seen(): readonly SeenRequest[] {
    return [...this.#requests.values()];
  }
}

/**
 * Returns a key that is equal for requests of one kind. Returns null for a request such as `GET /status`,
 * which carries no term and so cannot be Raft's.
 * @param portNumber the index of the port among those of its host. The ports may differ between replicas
 */
function kindOf({ transport, route, data }: SentPayload['payload'], portNumber: number): string | null {
  if (data.length === 0 && !/\?|\/\d+(\/|$)/.test(route)) return null;
  const json = jsonIn(new TextDecoder().decode(data));
  const path = route.replace(/\?.*|\d+/g, '');
  return JSON.stringify([transport, path, isRecord(json) ? Object.keys(json).sort() : portNumber]);
}
