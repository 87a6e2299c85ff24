/** The class that `stormglass/sim` exports. It takes the options that the manual shows. */
import type { Observer } from './observer.ts';
import type { WorldSpec as Parts } from './world-spec.ts';
import { World as EventLoop } from './world.ts';

/** The parts of a world. */
export interface WorldSpec extends Omit<Parts, 'observers'> {
  /** Receives every observation of processes and of the world. The envelope is reused. */
  readonly observe: NonNullable<Observer['observe']>;
  /** Receives every event as text. This costs time. */
  readonly onEvent?: Observer['ended'];
  /** Further listeners, for example of each message that is sent. */
  readonly observers?: readonly Observer[];
}

/** A run in progress: create it from a plan, drive it with `run` or `step`, and read its fields. */
export class World extends EventLoop {
  constructor({ observe, onEvent, observers = [], ...parts }: WorldSpec) {
    super({ ...parts, observers: [{ observe, ended: onEvent }, ...observers] });
  }
}
