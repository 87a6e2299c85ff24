/**
 * Records the requests of a client's call, and lets them pass one by one. So a function with several requests
 * has a state of the system before each of them.
 */
import { looksGenerated } from '../../../../properties/atomic/tokens.ts';
import { madeAt } from '../../../../properties/map-entries.ts';
import type { Traffic } from '../../../../sim/steering.ts';
import { WholeRequests } from '../../../../sim/wire/whole-requests.ts';
import { isResending } from '../../services/resend.ts';
import type { Hosts } from './hosts.ts';
import type { HttpRequest } from '../trial.ts';

export interface Waiting {
  readonly connection: string;
  /** There are several if they share a connection of HTTP/2. Then they pass together. */
  readonly requests: HttpRequest[];
}

const WORD = /[\w-]+/g;
const NAME = /"(?:\w*(?:_id|Id|ID)|id|slug|code|token|key|name)"\s*:\s*"([\w-]+)"/g;
/** Both cases, but not as in `camelCase`: a short link such as `aMFqxq`. */
const RANDOM_LETTERS = /:\s*"((?=\w*[a-z])(?=\w*[A-Z](?![a-z]{2}))\w+)"/g;

export class Gate {
  readonly waiting: Waiting[] = [];
  /** For each call of the walk: the words that look like ids, in the order in which they first came. */
  readonly ids: string[][] = [];
  /** The words of all responses, and of the requests that have passed. */
  readonly words = new Set<string>();
  /** The words that first came in a response, as random letters or in a field that names a thing. */
  readonly names = new Set<string>();
  /** Where a balancer has last sent a request. */
  forwarded: Pick<HttpRequest, 'host' | 'port' | 'isTls'> | null = null;
  readonly #hosts: Hosts;
  readonly #delay: (connection: string, on: boolean) => void;
  readonly #readers = new Map<string, WholeRequests>();
  /** The host whose requests wait; null: none does. */
  #client: number | null = null;

  constructor(hosts: Hosts, delay: (connection: string, on: boolean) => void) {
    this.#hosts = hosts;
    this.#delay = delay;
  }

  /** From now on, the requests of this host wait. */
  close(client: number): void {
    this.#client = client;
    this.ids.push([]);
  }

  open(): void {
    this.#client = null;
  }

  pass({ connection, requests }: Waiting): void {
    this.forwarded = null;
    for (const request of requests)
      this.#learn([request.target, ...request.headers.flat(), request.body].join(' '));
    this.#delay(connection, false);
  }

  hear({ host, socket, connection, peer, port, isSent, data }: Traffic): void {
    const isTls = 'encrypted' in socket;
    if (isSent && this.#client !== null && this.#hosts.isProxy(host))
      this.forwarded = { host: peer, port, isTls };
    if (!this.#hosts.isClient(host) || this.#hosts.roleOf(peer).role !== 'service' || isResending(socket))
      return;
    if (!isSent)
      return host === this.#client ? this.#learnResponse(Buffer.from(data).toString('latin1')) : undefined;
    const requests = madeAt(this.#readers, connection, () => new WholeRequests()).read(data);
    if (host !== this.#client) return;
    for (const request of requests) {
      if (!this.waiting.some((one) => one.connection === connection)) {
        this.waiting.push({ connection, requests: [] });
        this.#delay(connection, true);
      }
      this.waiting
        .find((one) => one.connection === connection)!
        .requests.push({ ...request, host: peer, port, isTls });
    }
  }

  #learnResponse(text: string): void {
    for (const name of namesIn(text)) if (!this.words.has(name)) this.names.add(name);
    this.#learn(text);
  }

  #learn(text: string): void {
    for (const word of wordsOf(text)) {
      if (!this.words.has(word) && looksGenerated(word)) this.ids.at(-1)!.push(word);
      this.words.add(word);
    }
  }
}

export function namesIn(json: string): readonly string[] {
  return [NAME, RANDOM_LETTERS].flatMap((pattern) => [...json.matchAll(pattern)].map(([, name]) => name!));
}

export function wordsOf(text: string): readonly string[] {
  return text.match(WORD) ?? [];
}
