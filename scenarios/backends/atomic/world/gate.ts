/**
 * Records the requests of a client's call, and lets them pass one by one. So a function with several requests
 * has a state of the system before each of them.
 */
import { looksGenerated } from '../../../../properties/backends/atomic/tokens.ts';
import { namedIdsIn } from '../../../../properties/programs/requests/name-hints.ts';
import type { Traffic } from '../../../../sim/faults/steering.ts';
import { WholeRequests } from '../../../../sim/programs/wire/whole-requests.ts';
import { tokensIn } from '../requests/needed-calls.ts';
import { isResending } from '../../../programs/services/clients/resend.ts';
import type { HttpRequest, Link } from '../plan/trial.ts';
import type { SeenId } from '../requests/operations.ts';
import type { Hosts } from './hosts.ts';

export interface Waiting {
  readonly connection: string;
  /** There are several if they share a connection of HTTP/2. Then they pass together. */
  readonly requests: HttpRequest[];
}

/** Both cases, but not as in `camelCase`: a short link such as `aMFqxq`. */
const RANDOM_LETTERS = /:\s*"((?=\w*[a-z])(?=\w*[A-Z](?![a-z]{2}))\w+)"/g;

export class Gate {
  readonly waiting: Waiting[] = [];
  readonly ids: SeenId[] = [];
  /** The words of all responses, and of the requests that have passed. */
  readonly words = new Set<string>();
  /** The words that first came in a response, as random letters or in a field that names a thing. */
  readonly names = new Set<string>();
  /** Where a balancer has last sent a request. */
  forwarded: Pick<HttpRequest, 'host' | 'port' | 'isTls'> | null = null;
  /** The response to the request that has passed last. */
  response = '';
  readonly #hosts: Hosts;
  readonly #delay: (connection: string, on: boolean) => void;
  readonly #readers = new Map<string, WholeRequests>();
  /** By call, and by place as in `SeenId`: each word that may name a thing, new or not. */
  readonly #places = new Map<number, Map<string, string>>();
  #call = 0;
  /** How often each plain word has stood before such a word in this call. */
  readonly #labels = new Map<string, number>();
  /** The host whose requests wait; null: none does. */
  #client: number | null = null;

  constructor(hosts: Hosts, delay: (connection: string, on: boolean) => void) {
    this.#hosts = hosts;
    this.#delay = delay;
  }

  /** From now on, the requests of this host wait. */
  close(client: number, call: number): void {
    this.#client = client;
    this.#call = call;
    this.#labels.clear();
  }

  /** The id that this world has in place of a linked one. */
  idAt([id, call, place]: Link): string {
    if (typeof place === 'string') return this.#places.get(call)?.get(place) ?? id;
    return this.ids.filter((seen) => seen.call === call && looksGenerated(seen.word))[place]?.word ?? id;
  }

  open(): void {
    this.#client = null;
  }

  pass({ connection, requests }: Waiting): void {
    this.forwarded = null;
    this.response = '';
    for (const request of requests)
      this.#learn([request.target, ...request.headers.flat(), request.body].join(' '), []);
    this.#delay(connection, false);
  }

  hear({ host, socket, connection, peer, port, isSent, data }: Traffic): void {
    const isTls = 'encrypted' in socket;
    if (isSent && this.#client !== null && this.#hosts.isProxy(host))
      this.forwarded = { host: peer, port, isTls };
    if (!this.#hosts.isClient(host) || this.#hosts.roleOf(peer).role !== 'service' || isResending(socket))
      return;
    if (!isSent) {
      if (host === this.#client) this.#learnResponse(Buffer.from(data).toString('latin1'));
      return;
    }
    const requests = this.#readers.getOrInsertComputed(connection, () => new WholeRequests()).read(data);
    if (host !== this.#client) return;
    for (const request of requests) {
      const waiting = this.waiting.find((held) => held.connection === connection) ?? this.#hold(connection);
      waiting.requests.push({ ...request, host: peer, port, isTls });
    }
  }

  #hold(connection: string): Waiting {
    const waiting = { connection, requests: [] };
    this.waiting.push(waiting);
    this.#delay(connection, true);
    return waiting;
  }

  #learnResponse(text: string): void {
    this.response = this.response + text;
    const names = namesIn(text);
    for (const name of names) if (!this.words.has(name)) this.names.add(name);
    this.#learn(text, names, true);
  }

  #learn(text: string, names: readonly string[], isOfResponse = false): void {
    const call = this.#call;
    const places = this.#places.getOrInsertComputed(call, () => new Map());
    const named = new Set(names);
    let label = '';
    for (const word of tokensIn(text)) {
      if (looksGenerated(word) || named.has(word)) {
        const nth = (this.#labels.get(label) ?? 0) + 1;
        const place = `${label} ${nth}`;
        this.#labels.set(label, nth);
        places.set(place, word);
        if (!this.words.has(word)) this.ids.push({ word, call, place, isOfResponse });
      } else label = word;
      this.words.add(word);
    }
  }
}

export function namesIn(json: string): readonly string[] {
  return [...namedIdsIn(json), ...[...json.matchAll(RANDOM_LETTERS)].flatMap(([, name]) => name ?? [])];
}
