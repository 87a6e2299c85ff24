/**
 * Follows requests through the programs of a recorded run, as distributed tracing does. The programs need no
 * instrumentation: the data of a connection remembers which request it was written for, and asynchronous
 * contexts carry that through promises, timers and callbacks. It changes nothing in the run, and costs
 * nothing in runs that are not recorded. This file has the contexts; README.md explains the others.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { CallStack, FieldAccess } from '../../../core/observe-requests.ts';
import type { Observation } from '../../../core/ports.ts';
import { idOfCause } from '../../../core/text/causes.ts';
import type { HostPorts } from '../../host.ts';
import type { Probe, Stacks } from '../../faults/steering.ts';
import type { Guest } from '../program/guest.ts';
import { subprocessOf } from '../program/process-table.ts';
import { wholeStack } from './call-stacks.ts';
import { currentStack, placeIn } from './lines.ts';
import { inheritedStack } from './inherited-stack.ts';
import type { Made } from './made.ts';
import type { Origin } from './notes.ts';
import { currentLines, type PackageLines } from './package-lines.ts';

export interface Work {
  /**
   * The request that the current callback works on; undefined: none. Properties hear this one, so it does not
   * depend on whether the run is recorded.
   */
  readonly request: string | undefined;
  /** The same for people, if a recorded run knows better. */
  readonly cause?: string;
  /** The line of the program that sends an HTTP request. Node writes it later. */
  readonly place?: string;
  /** The lines of packages that send it. */
  readonly lines?: PackageLines;
  readonly stack?: CallStack | undefined;
  /** The callback reads an answer. A package may go on there with the work of another request. */
  readonly isShared?: boolean;
  /** The loop of timers whose round this is, if a script watches those. */
  readonly loop?: object;
  /** Told of each promise that a package settles for that answer. */
  readonly onSettled?: (promise: Made) => void;
}
export const contexts = new AsyncLocalStorage<Work>();

/** The number of requests that a boot of a host has taken. */
const counts = new WeakMap<Guest['ports'], number>();
const builtInServers = new WeakSet<Guest>();

export function isTraced({ ports }: Guest): boolean {
  return ports.note !== undefined;
}

/** Whether people will read the run. Only then do lines of code and the data of connections matter. */
export function isRecorded({ ports }: Guest): boolean {
  return (
    ports.isRecorded === true && ports.note !== undefined && (ports as HostPorts).detail?.skipsLines !== true
  );
}

export function stacksOf({ ports }: Guest): Stacks {
  return (ports as HostPorts).detail?.stacks ?? 'all';
}

/** Undefined unless a script steers the world. */
export function probeOf({ ports }: Guest): Probe | undefined {
  return (ports as HostPorts).probe;
}

/**
 * The frames through which the program has asked for what it does now. Undefined: nobody wants them.
 * @param above this function and those that it has called are left out
 * @param sites from `callbackSites`, if the caller has them
 */
export function askingStack(
  guest: Guest,
  above: (...args: never[]) => unknown = askingStack,
  sites?: readonly NodeJS.CallSite[],
): CallStack | undefined {
  return wantsWholeStacks(guest) ? wholeStack(guest, inheritedStack(guest), above, sites) : undefined;
}

export function wantsWholeStacks(guest: Guest): boolean {
  const { detail } = guest.ports as HostPorts;
  return hasLines(guest) && detail?.wantsStacks !== false && stacksOf(guest) === 'all';
}

export function markAsBuiltIn(guest: Guest): void {
  builtInServers.add(guest);
}
export function isBuiltIn(guest: Guest): boolean {
  return builtInServers.has(guest);
}

/** Whether the run is recorded, and the program has lines that its reader knows. */
export function hasLines(guest: Guest): boolean {
  return isRecorded(guest) && !isBuiltIn(guest);
}

/** Whether it has lines at some time of its run. It then needs its hooks from its start on. */
export function mayHaveLines(guest: Guest): boolean {
  return guest.ports.isRecorded === true && isTraced(guest) && !isBuiltIn(guest);
}

/** The cause of what a program does by itself. */
export function bootOf({ ports: { node, boot } }: Guest): string {
  return idOfCause({ kind: 'boot', host: node, boot });
}

/** The request that the program works on; `boot 3.1` if it acts by itself. */
export function currentRequest(guest: Guest): string {
  return contexts.getStore()?.request ?? bootOf(guest);
}

/** As `currentRequest`, for people. */
export function recordedCause(guest: Guest): string {
  const work = contexts.getStore();
  return work?.cause ?? work?.request ?? bootOf(guest);
}

/**
 * The request for which the program gives work to another process. Undefined: it acts by itself, or the run
 * is not recorded.
 */
export function currentCause(guest: Guest): string | undefined {
  return isTraced(guest) ? contexts.getStore()?.request : undefined;
}

/** In a recorded run, `work` and all that follows from it belong to this request. */
export function workOn<T>(guest: Guest, request: string, work: () => T): T {
  return isTraced(guest) ? contexts.run({ request }, work) : work();
}

/** In a recorded run, remembers which line of the program sends what `work` will write. */
export function sends<T>(guest: Guest, work: () => T): T {
  if (!isTraced(guest)) return work();
  const request = currentRequest(guest);
  if (!isRecorded(guest)) return contexts.run({ request }, work);
  if (stacksOf(guest) === 'none') return contexts.run({ request, cause: recordedCause(guest) }, work);
  const { frames, lines } = currentLines(guest);
  const outer = contexts.getStore();
  const place = placeIn(frames) || (outer?.place ?? '');
  const sent = { place, lines: frames.length > 0 ? lines : (outer?.lines ?? lines) };
  const own = askingStack(guest);
  const stack = own?.length === 0 ? outer?.stack : own;
  return contexts.run({ request, cause: recordedCause(guest), ...sent, stack }, work);
}

/** As `sends`, for a piece of an HTTP body. */
export function sendsMore<T>(guest: Guest, work: () => T): T {
  const store = contexts.getStore();
  return contexts.run(
    { ...store, request: store?.request, place: placeIn(currentStack(guest).frames) },
    work,
  );
}

/** A number for a request, or for something else that a program does. No other one in the run has it. */
export function numberOf(guest: Guest): string {
  const { node, boot } = guest.ports;
  const number = (counts.get(guest.ports) ?? 0) + 1;
  counts.set(guest.ports, number);
  return `${node}.${boot}.${number}`;
}

/** In a recorded run, the note also says which child process or thread has made it. */
export function note(guest: Guest, observation: Observation): void {
  const subprocess = isRecorded(guest) ? subprocessOf(guest) : undefined;
  guest.ports.note!(subprocess === undefined ? observation : { ...observation, subprocess });
}

export function noteAnswer(guest: Guest, request: string, status?: number): void {
  note(guest, { kind: 'requestAnswered', request, ...(status !== undefined && { status }) });
}

export function noteUse(guest: Guest, request: string, use: DataUse): void {
  note(guest, { kind: 'dataUsed', request, ...use });
}

/**
 * A request has read a key or a file, and changed it if `after` is another value. Null: it does not exist.
 */
export interface DataUse {
  readonly key: string;
  readonly before: string | null;
  readonly after: string | null;
  /**
   * The program only gets the value, or replaces it whatever it was. Undefined: one step reads and changes
   * it.
   */
  readonly how?: 'read' | 'replaced' | undefined;
  /** The fields of a hash, if the request used only these. */
  readonly fields?: readonly string[] | undefined;
  readonly isTemporary?: true;
  readonly hasNewExpiry?: true;
  readonly hasHiddenChange?: true;
  readonly isPushedTo?: true;
  readonly access?: FieldAccess;
  /**
   * Only files have an origin, in a run that is recorded for people. `from` is the file's name before a
   * rename.
   */
  readonly origin?: Origin;
  readonly from?: string;
  /** As in the note `fileWritten`. */
  readonly use?: number;
}

/** Before a program prints, a recorded run notes which request the text belongs to. */
export function printsFor(guest: Guest): void {
  if (isTraced(guest)) note(guest, { kind: 'workedOn', request: recordedCause(guest) });
}
