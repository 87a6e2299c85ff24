/**
 * A client of an unknown Raft. Each operation asks one replica once, because a retry could apply a write
 * twice. The client stays with a replica that serves it, and moves on after a refusal.
 */
import { formatError } from '../../../core/text/errors.ts';
import { WROTE_AGAIN } from '../../../properties/programs/services/raft-progress.ts';
import type { Kernel } from '../../../sim/programs/index.ts';
import { hasGroupsAtAddresses } from '../runtime/raft-messages.ts';
import type { OwnFunctions } from '../services/clients/callee.ts';
import { filled, type RequestTemplate, type TemplateValues } from './request-template.ts';
import { isRefusal, KnownWrites, type Response } from './responses.ts';

export interface ClientOptions {
  /** Where clients send their requests: the replicas, or else their gateway. */
  readonly replicas: readonly { readonly host: string; readonly port: number | undefined }[];
  /** Null: the client's module has the functions. */
  readonly templates: { readonly write: RequestTemplate; readonly read: RequestTemplate | null } | null;
  readonly canRead: boolean;
  readonly electionMs: number;
}

export interface Operation {
  readonly key: string;
  readonly value?: string;
  /** The number of the replica to ask, from 1. Default: the one that has served this client last. */
  readonly replica?: number;
}

type Guest = Kernel['service'];
type Target = ClientOptions['replicas'][number];
type Kind = 'write' | 'read';

/** In election timeouts. A leader that has been cut off may never answer. */
const TIMEOUT = 4;
const REDIRECTS_MAX = 3;
const SHOWN_MAX = 120;
/** The operations of the load never use this key, and no value of theirs is this high. */
const LAST_KEY = 'last';
const LAST_VALUES = 9_000_000;

/** By the object that stands for the network of a world. */
const knownWrites = new WeakMap<object, KnownWrites>();

export function raftClient(options: ClientOptions): OwnFunctions {
  return (guest, number) => {
    const client = new RaftClient(guest, number, options);
    return {
      write: (operation) => client.write(operation as Operation),
      read: (operation) => client.read(operation as Operation),
      writeAgain: () => client.writeAgain(),
    };
  };
}

export class RaftClient {
  readonly #guest: Guest;
  readonly #number: number;
  readonly #options: ClientOptions;
  readonly #known: KnownWrites;
  #turn: number;
  readonly #turnsByKey = new Map<string, number>();
  #serial = 0;

  constructor(guest: Guest, number: number, options: ClientOptions) {
    const world = guest.ports.lan as object;
    this.#guest = guest;
    this.#number = number;
    this.#options = options;
    this.#known = knownWrites.get(world) ?? new KnownWrites(options.canRead && options.templates !== null);
    this.#turn = number;
    knownWrites.set(world, this.#known);
  }

  async write(operation: Operation): Promise<void> {
    const { key, value = '' } = operation;
    this.#known.sends(key, value);
    await this.#ask('write', operation, (response) =>
      this.#known.isAcknowledged(key, value, response) ? null : undefined,
    );
  }

  read(operation: Operation): Promise<string | null> {
    return this.#ask('read', operation, (response) => this.#known.valueIn(operation.key, response));
  }

  /** After the faults, it tries until a write works. The property `raft-progress` ends the wait. */
  async writeAgain(): Promise<void> {
    if (!this.#known.hasAcknowledged) return;
    for (let attempt = LAST_VALUES; ; attempt += 1) {
      try {
        await this.#writeLast(String(attempt));
        return this.#guest.ports.emit({ kind: WROTE_AGAIN });
      } catch (error) {
        this.#guest.print('warn', `write: ${formatError(error).message}`);
      }
      await new Promise<void>((resolve) => this.#guest.work(this.#options.electionMs * 250, resolve));
    }
  }

  /**
   * A new leader's response may have a form that is not known yet. Then a read shows whether a write worked.
   */
  async #writeLast(value: string): Promise<void> {
    const replica = 1 + (this.#turnFor(LAST_KEY) % this.#options.replicas.length);
    try {
      await this.write({ key: LAST_KEY, value });
    } catch (error) {
      if (!this.#options.canRead || this.#known.wasRefused(LAST_KEY, value)) throw error;
      if ((await this.read({ key: LAST_KEY, replica }).catch(() => null)) === null) throw error;
    }
  }

  /** @param resultOf undefined: the outcome is unknown */
  async #ask<T>(
    kind: Kind,
    operation: Operation,
    resultOf: (response: Response) => T | undefined,
  ): Promise<T> {
    const { replicas } = this.#options;
    const turn = operation.replica === undefined ? this.#turnFor(operation.key) : operation.replica - 1;
    const target = replicas[turn % replicas.length]!;
    // A visit to another replica changes the client's own only if it is served there.
    if (operation.replica === undefined) this.#moveTo(turn + 1, operation.key);
    const response = await this.#withTimeout(target, (signal) => this.#send(kind, operation, target, signal));
    const result = resultOf(response);
    if (result === undefined) throw new Error(unclear(kind, target, response));
    // Many Rafts answer reads at any replica, so only a write shows the leader.
    if (kind === 'write' || operation.replica === undefined) this.#moveTo(turn, operation.key);
    return result;
  }

  /** With several Raft groups, each key may have another leader. */
  #turnFor(key: string): number {
    if (!hasGroupsAtAddresses(this.#guest.ports.lan as object)) return this.#turn;
    return this.#turnsByKey.get(key) ?? this.#turn;
  }

  #moveTo(turn: number, key: string): void {
    this.#turn = turn;
    this.#turnsByKey.set(key, turn);
  }

  #withTimeout({ host }: Target, send: (signal: AbortSignal) => Promise<Response>): Promise<Response> {
    const timeoutMs = TIMEOUT * this.#options.electionMs;
    const abort = new this.#web.AbortController();
    return new Promise((resolve, reject) => {
      const limit = this.#guest.work(timeoutMs * 1_000, () => {
        reject(new Error(`${host} did not answer within ${timeoutMs} ms`));
        abort.abort();
      });
      void send(abort.signal)
        .then(resolve, reject)
        .finally(() => limit.cancel());
    });
  }

  async #send(kind: Kind, { key, value }: Operation, target: Target, signal: AbortSignal): Promise<Response> {
    const template = this.#options.templates?.[kind];
    const fields = { key, ...(value !== undefined && { value }) };
    if (template != null)
      return this.#fetch(
        template,
        { ...fields, client: this.#number + 1, serial: (this.#serial += 1) },
        target,
        signal,
      );
    const { main } = this.#guest;
    await main?.ready;
    const exported = main?.exports as { readonly [K in Kind]: (fields: object) => unknown };
    return {
      status: 200,
      text: JSON.stringify((await exported[kind]({ ...fields, ...target, signal })) ?? null),
    };
  }

  /** `fetch` would turn a POST into a GET when it follows status 301 or 302. */
  async #fetch(
    template: RequestTemplate,
    values: TemplateValues,
    target: Target,
    signal: AbortSignal,
  ): Promise<Response> {
    const { method, path, body, headers } = template;
    const content = { headers: { ...headers }, ...(body !== null && { body: filled(body, values) }) };
    let url = new URL(`http://${target.host}:${target.port}${filled(path, values)}`);
    for (let redirects = 0; ; redirects += 1) {
      const response = await this.#web.fetch(url.href, { method, ...content, signal, redirect: 'manual' });
      const { status } = response;
      const location = [301, 302, 307, 308].includes(status) ? response.headers.get('location') : null;
      const text = await response.text();
      if (location === null || redirects === REDIRECTS_MAX) return { status, text };
      const next = new URL(location, url);
      // Some name only the leader's address.
      url = next.pathname === '/' && next.search === '' ? new URL(url.pathname + url.search, next) : next;
    }
  }

  get #web(): typeof globalThis {
    return this.#guest.globals['globalThis'] as typeof globalThis;
  }
}

function unclear(kind: Kind, { host }: Target, response: Response): string {
  const answered = `${host} answered ${response.status} ${response.text.slice(0, SHOWN_MAX)}`.trim();
  if (isRefusal(response)) return answered;
  return `${answered}, ${kind === 'read' ? 'which has no value that was written' : 'and no write with such a response has been read back yet'}`;
}
