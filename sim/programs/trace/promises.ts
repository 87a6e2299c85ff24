/**
 * In recorded runs, each promise remembers who made it. That finds the asker of a request which waited in a
 * pool or a queue, and the handler that got an error.
 */
import { promiseHooks } from 'node:v8';
import { drainsDone } from '../engine/drain.ts';
import { reasonOf } from '../engine/stack-sites.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { atReturn, callbackSites } from './call-stacks.ts';
import { noteError } from './errors.ts';
import { isCalledFromOutside, noteHandler } from './handler-lines.ts';
import { inheritFrom } from './inherited-stack.ts';
import { currentStack, MANY, placeIn, stackFrom } from './lines.ts';
import type { Made } from './made.ts';
import { openPromises } from './made.ts';
import { enterQueuedTask } from './queued-tasks.ts';
import type { Work } from './tracing.ts';
import { askingStack, contexts, hasLines, stacksOf, recordedCause, wantsWholeStacks } from './tracing.ts';

const made = new WeakMap<Promise<unknown>, Made>();
const ways: { readonly [builtin: string]: Made['by'] } = {
  Promise: 'new',
  withResolvers: 'new',
  then: 'then',
  catch: 'then',
  finally: 'then',
};
let count = 0;
/** The promise whose handler runs, and the error that this one got. */
let running: Made | undefined;
let reason: unknown;
let stop: (() => void) | null = null;

export function watchPromises(): void {
  stop ??= promiseHooks.createHook({ init, settled, before, after }) as () => void;
}

export function stopWatchingPromises(): void {
  stop?.();
  [stop, running, reason] = [null, undefined, undefined];
  inheritFrom(undefined);
}

/** A promise with a greater number was made later. */
export function promisesSoFar(): number {
  return count;
}

/** The line that has made a promise, and so could have handled its rejection. Undefined: it is not known. */
export function lineOfPromise(promise: unknown): string | undefined {
  const one = made.get(promise as Promise<unknown>);
  return (one?.caller ?? one?.maker)?.line;
}

/** The line of the program that a package goes on working for, after an `await` or a `then`. */
export function inheritedPlace(guest: Guest): string {
  return running?.guest === guest ? running.place : '';
}

/**
 * For the context in which a chunk is read, also in a later tick of this callback.
 * @param listener gets the older promises that packages have settled so far, without a line of the program
 */
export function collectSettled(listener: (settled: readonly Made[]) => void): NonNullable<Work['onSettled']> {
  const [drains, last] = [drainsDone(), count];
  const found: Made[] = [];
  return (one) => {
    if (drainsDone() !== drains || one.number > last || running !== undefined) return;
    if (placeIn(currentStack(one.guest, settled).frames) !== '') return;
    found.push(one);
    listener(found);
  };
}

function init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
  const guest = currentGuest();
  if (guest === null || stacksOf(guest) !== 'all' || !hasLines(guest)) return;
  const sites = wantsWholeStacks(guest) ? callbackSites(init) : undefined;
  const { frames, builtin, isInNode } =
    sites === undefined ? currentStack(guest, init) : stackFrom(guest, sites.slice(0, MANY));
  const ownLine = placeIn(frames);
  if (ownLine !== '' && parent === undefined) enterQueuedTask(guest);
  const stack = askingStack(guest, init, sites);
  const isOfFunction = parent === undefined && builtin === '' && !isInNode;
  if (isOfFunction && stack !== undefined && isCalledFromOutside(stack)) noteHandler(guest, stack[0]);
  const one: Made = {
    guest,
    number: (count += 1),
    cause: recordedCause(guest),
    place: ownLine || inheritedPlace(guest),
    maker: isInNode ? null : (frames[0] ?? null),
    caller: isOfFunction ? frames[1] : undefined,
    stack,
    isOfFunction,
    by: ways[builtin] ?? 'await',
    parent: parent && made.get(parent),
    settled: null,
  };
  made.set(promise, one);
  if (isOfPackage(one)) openPromises(guest).add(one);
}

function isOfPackage({ by, maker }: Made): boolean {
  return by === 'new' && maker !== null && maker.owner !== '';
}

function settled(promise: Promise<unknown>): void {
  const one = made.get(promise);
  if (one === undefined) return;
  one.settled = promise;
  if (!isOfPackage(one)) return;
  openPromises(one.guest).delete(one);
  contexts.getStore()?.onSettled?.(one);
}

function before(promise: Promise<unknown>): void {
  running = made.get(promise);
  // The promise of a function has a job only if the function has returned something with a `then`.
  const isReturned = running?.isOfFunction === true;
  inheritFrom(
    running && {
      guest: running.guest,
      stack: isReturned ? atReturn(running.guest, running.stack ?? []) : running.stack,
    },
  );
  const parent = running?.parent?.settled;
  reason = parent == null ? undefined : reasonOf(parent);
  if (running === undefined) return;
  running.parent = undefined;
  // A catch clause, if there is one, comes after this.
  if (reason !== undefined && running.by === 'await')
    noteError(running.guest, reason, 'await', running.maker);
}

function after(promise: Promise<unknown>): void {
  if (reason !== undefined && running?.by === 'then' && reasonOf(promise) !== reason)
    noteError(running.guest, reason, 'catch', running.maker, { cause: running.cause });
  running = reason = undefined;
  inheritFrom(undefined);
}
