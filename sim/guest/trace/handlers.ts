/**
 * Knows which handlers of HTTP requests still wait for a promise. A request without a response does not show
 * that: many frameworks send none once the client has left. It changes nothing in the run.
 *
 * A handler may leave promises behind, such as the loser of a `Promise.race()`. Two rules leave those out. Of
 * the promises that one callback waits for, only the last counts: it is that of the outermost function. And a
 * handler that returns after its client has left waits for nothing that it began before.
 */
import { promiseHooks } from 'node:v8';
import type { Ports } from '../../../core/ports.ts';
import { drainsDone } from '../engine/drain.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import { contexts, isBuiltIn, isTold } from './tracing.ts';

export type WaitingHandler = Omit<Note<'handlerWaits'>, 'kind'>;
type Lines = Pick<WaitingHandler, 'place' | 'within'>;

/** As in Node's `ServerResponse`. `destroyed`: the client has left. */
interface Response {
  readonly writableEnded: boolean;
  readonly destroyed: boolean;
}

interface Handler {
  readonly response: Response;
  /** The oldest first. Their lines are empty unless the run is told. */
  readonly waits: Map<Promise<unknown>, Lines>;
  /** The wait that it began last, and in which callback. */
  last: { readonly promise: Promise<unknown>; readonly job: number; readonly drain: number } | null;
}

const OPEN: Response = { writableEnded: false, destroyed: false };
const NO_LINES: Lines = { place: '', within: '' };

const worlds = new WeakMap<Ports, OpenHandlers>();
const owners = new WeakMap<Promise<unknown>, Handler>();
/** Counts the starts and ends of promise jobs. */
let job = 0;
let stop: (() => void) | null = null;

/** The handlers of one world. */
export class OpenHandlers {
  /** Each host has a map by request for each of its processes and threads. */
  readonly #hosts = new Map<number, Set<Map<string, Handler>>>();
  readonly of = perBoot((guest) => {
    const handlers = new Map<string, Handler>();
    const processes = this.#hosts.get(guest.ports.node)!;
    processes.add(handlers);
    guest.life.atEnd(() => void processes.delete(handlers));
    return handlers;
  });

  /** Call it at each boot of a host. */
  include(ports: Ports): void {
    worlds.set(ports, this);
    this.#hosts.set(ports.node, new Set());
  }

  /** The host has crashed. */
  exclude(host: number): void {
    this.#hosts.get(host)?.clear();
  }

  /** Those that have not finished their response, and wait for a promise. */
  waiting(): readonly WaitingHandler[] {
    return [...this.#hosts].flatMap(([host, processes]) =>
      [...processes].flatMap((handlers) =>
        [...handlers].flatMap(([request, { response, waits }]) => {
          if (response.writableEnded || waits.size === 0) return [];
          const lines = [...waits.values()];
          return { request, host, ...(lines.findLast(({ place }) => place !== '') ?? lines.at(-1)!) };
        }),
      ),
    );
  }
}

/** A program begins to work on a request. @param response none for HTTP/2 */
export function handlerBegins(guest: Guest, request: string, response: Response = OPEN): void {
  const handlers = isBuiltIn(guest) ? undefined : worlds.get(guest.ports)?.of(guest);
  if (handlers === undefined) return;
  for (const [older, handler] of handlers) if (handler.response.writableEnded) handlers.delete(older);
  handlers.set(request, { response, waits: new Map(), last: null });
  stop ??= promiseHooks.createHook({ init, settled, before, after }) as () => void;
}

/** For HTTP/2, whose handlers are followed up to the head of the response. */
export function handlerResponds(guest: Guest, request: string): void {
  worlds.get(guest.ports)?.of(guest).delete(request);
}

export function stopWatchingHandlers(): void {
  stop?.();
  stop = null;
}

function before(): void {
  job += 1;
}

function after(promise: Promise<unknown>): void {
  const handler = owners.get(promise);
  if (handler?.response.destroyed === true && handler.last?.job !== job) handler.waits.clear();
  job += 1;
}

/** @param parent set if the promise stands for an `await` or a `then` */
function init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
  const guest = parent === undefined ? null : currentGuest();
  if (guest === null) return;
  const handler = worlds
    .get(guest.ports)
    ?.of(guest)
    .get(contexts.getStore()?.request ?? '');
  if (handler === undefined) return;
  const { waits, last } = handler;
  const drain = drainsDone();
  const inner = last?.job === job && last.drain === drain ? last.promise : null;
  const innerLines = inner === null ? undefined : waits.get(inner);
  if (inner !== null) waits.delete(inner);
  // The innermost line of the program says most about what it waits for.
  waits.set(promise, innerLines?.place ? innerLines : linesOf(guest, innerLines));
  owners.set(promise, handler);
  handler.last = { promise, job, drain };
}

function linesOf(guest: Guest, inner: Lines = NO_LINES): Lines {
  if (!isTold(guest)) return NO_LINES;
  const { frames } = currentStack(guest, init);
  return { place: placeIn(frames), within: withinIn(frames) || inner.within };
}

function settled(promise: Promise<unknown>): void {
  owners.get(promise)?.waits.delete(promise);
}
