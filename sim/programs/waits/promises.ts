/** Notes where programs make promises, and what waits for them. It holds no promise. */
import { promiseHooks } from 'node:v8';
import { keysLeft } from '../engine/heap.ts';
import { currentGuest } from '../program/current.ts';
import { isBuiltIn } from '../trace/tracing.ts';
import { type CodeLine, type Stack, stackBelow } from './frames.ts';
import type { Origin, Origins } from './origin.ts';

/** A promise that a callback must settle. Those of `async` and `then` only wait for such ones. */
export interface OpenPromise {
  readonly origin: Origin;
  /** Names it in another run of the same plan. */
  readonly id: string;
  /** The lines that wait for it, the innermost first. */
  readonly waiting: readonly CodeLine[];
  /** Only races wait for it, and others have won them; the last one at this time. */
  readonly outrunAt: number | undefined;
  /** The promise was collected, so nothing holds its `resolve`. */
  readonly isLost: boolean;
  /** How many earlier promises of the same lines in this process have settled. */
  readonly settledBefore: number;
}

interface Noted {
  readonly stack: Stack;
  /** The promises of `then` and `await` that wait for it. */
  readonly children: Noted[];
  /** The result of the `Promise.race` for which it waits. */
  readonly race: Noted | undefined;
  settledAt: number | undefined;
}

interface Source {
  readonly origin: Origin;
  readonly id: string;
}

export class PromiseWatch {
  /** The latest promise that a callback must settle. */
  latest: Origin | undefined;
  readonly #noted = new WeakMap<object, Noted>();
  readonly #pending = new Map<Noted, Source>();
  readonly #settled = new Map<string, number>();
  readonly #ids = new PromiseIds();
  readonly #origins: Origins;
  #race: Noted | undefined;

  constructor(origins: Origins) {
    this.#origins = origins;
  }

  /** @returns stops it */
  start(): () => void {
    const init = (promise: object, parent: object | undefined): void => {
      const guest = currentGuest();
      const awaited = parent && this.#noted.get(parent);
      if (guest === null || isBuiltIn(guest)) return;
      if (parent !== undefined && (!awaited || awaited.settledAt !== undefined)) return;
      const stack = stackBelow(init, guest);
      const isOfRace = stack.builtins.some((name) => name === 'race' || name === 'any');
      const race = awaited && isOfRace ? this.#race : undefined;
      const noted: Noted = { stack, children: [], race, settledAt: undefined };
      if (awaited) awaited.children.push(noted);
      else if (isOfRace) this.#race = noted;
      else if (isSource(stack)) {
        const origin = (this.latest = this.#origins.of(guest, stack));
        this.#pending.set(noted, { origin, id: this.#ids.next(origin.seq, stack) });
      } else return;
      this.#noted.set(promise, noted);
    };
    return promiseHooks.createHook({ init, settled: (promise) => this.#settle(promise) }) as () => void;
  }

  #settle(promise: object): void {
    const noted = this.#noted.get(promise);
    if (noted === undefined) return;
    noted.settledAt ??= this.#origins.now.at;
    noted.children.length = 0;
    const source = this.#pending.get(noted);
    if (source === undefined) return;
    this.#pending.delete(noted);
    const key = keyOf(source.origin);
    this.#settled.set(key, (this.#settled.get(key) ?? 0) + 1);
  }

  /** Lists the promises that something waits for. Collect garbage first. */
  open(): OpenPromise[] {
    const held = new Set(keysLeft(this.#noted).map((promise) => this.#noted.get(promise)));
    return [...this.#pending].flatMap(([noted, source]) => {
      // Node attaches handlers to many of its own promises, for which no program waits.
      const waiters = noted.children.filter(({ stack }) => isDirect(noted.stack) || !isByNode(stack));
      if (waiters.length === 0) return [];
      const outrunAt = waitsUntil(waiters);
      return {
        ...source,
        waiting: waiters.flatMap(({ stack }) => stack.lines),
        outrunAt: outrunAt === Infinity ? undefined : outrunAt,
        isLost: !held.has(noted),
        settledBefore: this.#settled.get(keyOf(source.origin)) ?? 0,
      };
    });
  }
}

/** Numbers the promises of one line within an event. */
export class PromiseIds {
  readonly #counts = new Map<string, number>();

  next(seq: number, { lines }: Stack): string {
    const key = `${seq} ${lines[0]?.place}`;
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return `${key} ${count}`;
  }
}

/** `for await` calls `next`. Node's streams make the promise behind it later, below no line of a program. */
const MAKERS = ['Promise', 'withResolvers', 'next'];

/** Whether a program has made a promise with a `resolve` of its own, or has asked Node for one. */
export function isSource(stack: Stack): boolean {
  const [maker = ''] = stack.builtins;
  if (!stack.isCalled || stack.builtins.some((name) => name === 'race' || name === 'any')) return false;
  return !isDirect(stack) || MAKERS.includes(maker);
}

/** Whether the line has done it itself, not through a function of Node. */
export function isDirect({ isCalled, ofNode }: Stack): boolean {
  return isCalled && ofNode.length === 0;
}

/** A promise that an `async` function returns gets its `then` from V8, below no line. */
function isByNode(stack: Stack): boolean {
  return stack.isCalled ? !isDirect(stack) : !/^(runNextTicks|processTicks)/.test(stack.ofNode[0] ?? '');
}

/** Infinity: one of them still waits. */
function waitsUntil(waiters: readonly Noted[]): number {
  let until = 0;
  // No recursion: a queue may be one long chain of `then`.
  const open = [...waiters];
  for (const { race, children } of open) {
    if (race === undefined && children.length > 0) for (const child of children) open.push(child);
    else until = Math.max(until, race?.settledAt ?? Infinity);
  }
  return until;
}

function keyOf({ process, stack }: Origin): string {
  return [process.node, process.began.seq, ...stack.lines.slice(0, 2).map(({ place }) => place)].join();
}
