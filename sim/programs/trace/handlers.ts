/**
 * Knows which handlers of HTTP requests still wait for a promise. A request without a response does not show
 * that: many frameworks send none once the client has left. It changes nothing in the run.
 *
 * A handler may leave promises behind, such as the loser of a `Promise.race()`. So a handler that returns
 * after its client has left, or has got the head of the response, waits for nothing that it began before.
 */
import { promiseHooks } from 'node:v8';
import type { Ports } from '../../../core/ports.ts';
import { drainsDone } from '../engine/drain.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import { contexts, isBuiltIn, isRecorded } from './tracing.ts';

export type WaitingHandler = Omit<Note<'handlerWaits'>, 'kind'>;
type Lines = Pick<WaitingHandler, 'place' | 'within'>;

/** As in Node's `ServerResponse`. `destroyed`: the client has left. */
interface Response {
  readonly writableEnded: boolean;
  readonly headersSent: boolean;
  readonly destroyed: boolean;
  readonly req?: { readonly complete: boolean };
}

/** The lines are empty unless the run is recorded. `callback` is the same for the waits of one callback. */
type Wait = Lines & { readonly callback: string };

interface Handler {
  readonly response: Response;
  /** The oldest first. */
  readonly waits: Map<Promise<unknown>, Wait>;
  /** The job in which it last began to wait. */
  lastJob: number;
}

const UNRECORDED: Wait = { place: '', within: '', callback: '' };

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
          // One that waits for the rest of a body holds nothing: Node drops it with its connection.
          if (response.writableEnded || waits.size === 0 || isCutOff(response)) return [];
          return { request, host, ...innermostOf([...waits.values()]) };
        }),
      ),
    );
  }
}

function isCutOff({ req, destroyed }: Response): boolean {
  return destroyed && req?.complete === false;
}

/** A function awaits after those that it has called. So the first wait of the last callback says most. */
function innermostOf(waits: readonly Wait[]): Lines {
  const { callback } = waits.findLast(({ place }) => place !== '') ?? waits.at(-1)!;
  const last = waits.filter((one) => one.callback === callback);
  const { place, within } = last.find((one) => one.place !== '') ?? last[0]!;
  return { place, within };
}

/** A program begins to work on a request. */
export function handlerBegins(guest: Guest, request: string, response: Response): void {
  const handlers = isBuiltIn(guest) ? undefined : worlds.get(guest.ports)?.of(guest);
  if (handlers === undefined) return;
  for (const [older, handler] of handlers) if (handler.response.writableEnded) handlers.delete(older);
  handlers.set(request, { response, waits: new Map(), lastJob: -1 });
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
  const hasReturned = handler !== undefined && handler.lastJob !== job;
  if (hasReturned && (handler.response.destroyed || handler.response.headersSent)) handler.waits.clear();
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
  handler.waits.set(promise, isRecorded(guest) ? currentWait(guest) : UNRECORDED);
  handler.lastJob = job;
  owners.set(promise, handler);
}

function currentWait(guest: Guest): Wait {
  const { frames } = currentStack(guest, init);
  return { place: placeIn(frames), within: withinIn(frames), callback: `${drainsDone()} ${job}` };
}

function settled(promise: Promise<unknown>): void {
  owners.get(promise)?.waits.delete(promise);
}
