/**
 * A program waits for the callbacks in its event loop, and for work that the machine does for it. All this is
 * dropped as a whole when the program ends.
 */
import type { DiskError, Ports } from '../../../core/ports.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { ActiveResources } from '../program/active-resources.ts';
import { timingOf } from '../program/timing.ts';
import { EventLoop } from './event-loop.ts';
import type { ProgramHost } from './program-host.ts';

interface Job {
  readonly atUs: number;
  readonly finish: () => void;
}

export class PendingWork {
  readonly loop: EventLoop;
  readonly #host: ProgramHost;
  readonly #clock: Ports['clock'];
  /** Invariant: each has an alarm of the machine, and keeps the program running. */
  readonly #jobs = new Set<Job>();
  #fsyncs = 0;
  /**
   * Invariant: once it is true, jobs and fsyncs that finish call nothing. A restarted program has a new
   * `PendingWork`.
   */
  #isDropped = false;

  constructor(host: ProgramHost) {
    this.#host = host;
    this.#clock = host.ports.clock;
    this.loop = new EventLoop(timingOf(host.ports));
  }

  get isSyncing(): boolean {
    return this.#fsyncs > 0;
  }
  /** When a callback or a job is ready, if nothing arrives from the world. */
  get readyAtUs(): number {
    let atUs = this.loop.nextAtUs;
    for (const job of this.#jobs) atUs = Math.min(atUs, job.atUs);
    return atUs;
  }

  io(source: object, callback: () => void): void {
    this.loop.io(source, callback, this.#clock.monotonicUs());
  }

  /** @param nowUs on the program's clock, which may be ahead of the machine's */
  startJob(nowUs: number, us: number, resources: ActiveResources, callback: () => void): Alarm {
    const end = resources.begin();
    const cancel = (): void => {
      end();
      this.#jobs.delete(job);
      alarm.cancel();
    };
    const finish = (): void => {
      cancel();
      if (!this.#isDropped) this.io(job, callback);
    };
    const job = { atUs: nowUs + us, finish };
    const alarm = this.#host.networkStack.alarm(us, finish);
    this.#jobs.add(job);
    return { cancel };
  }

  /** For a thread that runs ahead of the machine's alarms. */
  finishJobsUntil(atUs: number): void {
    for (const job of this.#jobs) if (job.atUs <= atUs) job.finish();
  }

  fsync(
    resources: ActiveResources,
    start: (token: number) => void,
    ended: (error: DiskError | null) => void,
  ): void {
    const end = resources.begin();
    this.#fsyncs += 1;
    this.#host.fsync(start, (error) => {
      this.#fsyncs -= 1;
      end();
      if (!this.#isDropped) ended(error);
    });
  }

  drop(): void {
    this.#isDropped = true;
  }
}
