/** An adapter patches one npm package as it loads, so that `discovered()` sees its routes or validations. */
import type { Guest } from '../../../../sim/programs/index.ts';
import type { SeenModel, SeenRoute } from './observed.ts';
import { safely } from './patch.ts';
import type { Notes, Now } from './request/notes.ts';
import { watched } from './request/proxies.ts';

export interface Adapter<Exports = never> {
  /** Matches `PACKAGE/PATH`, or `node:NAME`. */
  readonly file: RegExp;
  /** @returns other exports, if these cannot be changed */
  patch(exports: Exports, boot: Boot): unknown;
}

/** A route as its framework spells it: `/users/:id?`. Without a method, it is a middleware. */
export interface Listed extends Omit<SeenRoute, 'method'> {
  readonly method: string | null;
  /** The path is, or contains, a regular expression. */
  readonly isPattern?: boolean;
}

/** One start of one watched program. */
export class Boot {
  readonly guest: Guest;
  /** They are asked between events. */
  readonly routers: { readonly framework: string; list(): readonly Listed[] }[] = [];
  readonly models: (() => SeenModel)[] = [];
  readonly #now: Now;
  readonly #states = new Map<unknown, unknown>();

  constructor(guest: Guest, now: Now) {
    this.guest = guest;
    this.#now = now;
  }

  /** Undefined: no request is under way. */
  get notes(): Notes | undefined {
    const { notes } = this.#now;
    return notes === null || notes.isMuted ? undefined : notes;
  }

  /** Runs `work` if a request is under way. Its errors do not reach the program. */
  note<T>(work: (notes: Notes) => T): T | undefined {
    const { notes } = this;
    return notes && safely(() => work(notes));
  }

  /** A proxy that notes reads of this part of the request. */
  watched<T>(value: T, part: string): T {
    if (this.#now.hasNoProxies === true) return value;
    return this.note((notes) => watched(notes, value, notes.sent.part(part))) ?? value;
  }

  /** The same for each value that this property of a request has or gets. */
  watchProperty(request: object, property: string, part: string): void {
    if (this.#now.hasNoProxies === true) return;
    this.note(() => {
      let value = this.watched((request as Record<string, unknown>)[property], part);
      Object.defineProperty(request, property, {
        get: () => value,
        set: (given: unknown) => (value = this.watched(given, part)),
        enumerable: true,
        configurable: true,
      });
    });
  }

  /** What the adapters of several files share. It is made once for each `make`. */
  state<T>(make: (boot: Boot) => T): T {
    if (!this.#states.has(make)) this.#states.set(make, make(this));
    return this.#states.get(make) as T;
  }
}
