/** Keeps what a recorded run knows of a promise. */
import type { CallStack } from '../../../core/observe-requests.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import type { Frame } from './lines.ts';
import type { Origin } from './notes.ts';

export interface Made extends Readonly<Pick<Origin, 'cause' | 'place'>> {
  readonly guest: Guest;
  /** Counts the promises of the thread. */
  readonly number: number;
  /** The frame that made it; null: Node did. */
  readonly maker: Frame | null;
  /** Only for the result of an asynchronous function: the frame that has called the function. */
  readonly caller?: Frame | undefined;
  readonly stack: CallStack | undefined;
  /** It is the result of an asynchronous function. */
  readonly isOfFunction: boolean;
  /** `new`: by the constructor. `then`: for a handler. `await`: also for an asynchronous function. */
  readonly by: 'new' | 'then' | 'await';
  /** The promise that it waits for, until its handler runs. */
  parent: Made | undefined;
  /** Set when it has settled. Before that, a reference would hide that nothing else holds it. */
  settled: Promise<unknown> | null;
}

/** The promises of packages that have neither settled nor been matched with a request. */
export const openPromises = perBoot(() => new Set<Made>());

/** The packages that have written to a socket. */
export const driversOf = perBoot(() => new Set<string>());
