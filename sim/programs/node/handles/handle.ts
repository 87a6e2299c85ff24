/**
 * Handles of the operating system, as Node's library sees them: what streams and datagram sockets have in
 * common.
 */
import type { StreamFields } from '../../engine/private-parts.ts';
import { handleProperty, newAsyncId, streamFields } from '../../engine/private-parts.ts';
import { uvBinding } from '../../engine/uv-errors.ts';
import type { Guest } from '../../program/guest.ts';

/** A write or another request of Node's library. */
export interface Request {
  /** The text says what went wrong, in more words than the number of the error. */
  error?: string;
  oncomplete(status: number, ...more: unknown[]): void;
}

/** The machine of the program, and names and numbers of Node's library. */
export interface Surroundings {
  readonly guest: Guest;
  /** The number of an error: `code('ECONNRESET')`. */
  readonly code: (name: string) => number;
  /** The results of reads and writes go through this array, which Node's library reads. */
  readonly state: Int32Array;
  readonly fields: StreamFields;
  readonly newAsyncId: () => number;
  /** The property in which Node's library keeps the socket of a handle. */
  readonly owner: symbol;
}

export abstract class Handle {
  protected readonly around: Surroundings;
  protected isClosed = false;
  #hasRef = true;
  #asyncId: number;
  /** Runs callbacks in the asynchronous context in which the handle was created, or got its latest owner. */
  #inContext: (callback: () => void) => void;

  constructor(around: Surroundings) {
    this.around = around;
    this.#asyncId = around.newAsyncId();
    this.#inContext = this.#inThisContext();
  }
  #inThisContext(): (callback: () => void) => void {
    return this.around.guest.bound((callback: () => void) => callback());
  }

  protected abstract closes(): void;

  /** Schedules a callback of the program. */
  soon(callback: () => void): void {
    this.around.guest.io(this, () => this.#inContext(callback));
  }
  close(callback?: () => void): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.closes();
    if (typeof callback === 'function') this.soon(() => Reflect.apply(callback, this, []));
  }
  ref(): void {
    this.#hasRef = true;
  }
  unref(): void {
    this.#hasRef = false;
  }
  hasRef(): boolean {
    return this.#hasRef;
  }
  /** The object of Node's library that uses it. */
  get user(): object {
    return (this as unknown as Record<symbol, object | undefined>)[this.around.owner] ?? this;
  }
  getAsyncId(): number {
    return this.#asyncId;
  }
  /** Another request uses it from now on. */
  asyncReset(): void {
    this.#asyncId = this.around.newAsyncId();
    this.#inContext = this.#inThisContext();
  }
  getProviderType(): number {
    return 0;
  }
  get fd(): number {
    return -1;
  }
}

export function surroundingsOf(guest: Guest, state: Int32Array): Surroundings {
  const uv = uvBinding();
  return {
    guest,
    newAsyncId,
    owner: handleProperty('owner_symbol'),
    code: (name) => uv[`UV_${name}`] as number,
    state,
    fields: streamFields(),
  };
}

/** Calls `notify` when Node's library has made a socket for a handle, of which it only sets a property. */
export function watchOwner<H extends Handle>(
  { prototype }: { readonly prototype: H },
  notify: (handle: H, socket: object) => void,
): void {
  const owner = handleProperty('owner_symbol');
  Object.defineProperty(prototype, owner, {
    set(this: H, socket: object | null) {
      Object.defineProperty(this, owner, { value: socket, writable: true });
      if (socket !== null) notify(this, socket);
    },
  });
}

/**
 * A class that all programs share, as the binding of one program has it. Node's library constructs handles
 * without saying for which program, so the result passes `args` to the shared class.
 */
export function handleClassFor<A extends unknown[]>(shared: new (...args: A) => Handle, args: A): unknown {
  function Own(): Handle {
    return Reflect.construct(shared, args, new.target === Own ? shared : new.target) as Handle;
  }
  return Object.defineProperties(Own, {
    name: { value: shared.name },
    prototype: { value: shared.prototype },
  });
}

/** Each instance of Node's library would define this old name for the socket of a handle again. */
export function defineOwner({ prototype }: { readonly prototype: Handle }): void {
  const owner = handleProperty('owner_symbol');
  Object.defineProperty(prototype, 'owner', {
    get(this: Record<symbol, unknown>) {
      return this[owner];
    },
    set(this: Record<symbol, unknown>, socket: unknown) {
      this[owner] = socket;
    },
  });
}
