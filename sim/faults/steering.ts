/**
 * Lets a script steer a world in place of a plan's episodes. The script runs between events, and decides by
 * what it has seen so far. So a steered run is as deterministic as any other.
 */
import type { Observation } from '../../core/ports.ts';
import { defined } from '../../core/assert.ts';
import type { Effects } from './effects.ts';
import { EpisodeControl } from './effects.ts';
import { LOOK, STEERED } from '../events.ts';
import type { Fault } from './faults.ts';
import type { Episode } from '../plan.ts';
import type { Streams } from '../random/random.ts';
import type { AnsweredRequest } from './request-match.ts';
import type { Scheduler } from '../scheduler.ts';
import { ConnectionFaults } from '../streams/connection-faults.ts';
import { Touch } from './touches.ts';

/** Data on a connection that a program has opened. With TLS, the plain text. */
export interface Traffic {
  readonly host: number;
  /** The program's socket. */
  readonly socket: object;
  readonly connection: string;
  readonly peer: number;
  readonly port: number;
  readonly isSent: boolean;
  readonly data: Uint8Array;
}

/** A timer that a program has set outside any request, or that repeats. */
export interface OwnTimer {
  readonly host: number;
  /** The same for each round of a loop, on each replica, and in each world. */
  readonly key: string;
  /** The line that started its loop, and the caller of that line. */
  readonly lines: readonly string[];
  /** False: those are lines of a package. */
  readonly hasOwnLine: boolean;
  readonly ms: number;
  readonly repeats: boolean;
  /** Null: it will not come due again. */
  leftMs(): number | null;
}

export interface TimerWatch {
  set(timer: OwnTimer): void;
  /** Called when it is due. @returns true if the script will call `resume` later, between two events */
  holds(timer: OwnTimer, resume: () => void): boolean;
}

/** The script's side. The world and its programs call these members. */
export interface Probe extends Detail {
  /** Called after each event, and at the times of `lookAt`. */
  look(): void;
  traffic(traffic: Traffic): void;
  /** Decides whether a stub refuses this request. In a steered world, stubs have no failures of their own. */
  stubFails(request: string): boolean;
  /** These hosts start only when the script says so. */
  readonly keptDown?: readonly number[];
  readonly timers?: TimerWatch | undefined;
}

/**
 * With `effects`, writes, files and timers get a stack, but no promise. Errors and the notes of programs
 * always get one.
 */
export type Stacks = 'all' | 'effects' | 'none';

/** How much a recorded run notes right now. */
export interface Detail {
  /** Whether its notes should have whole stacks, which cost time. */
  readonly wantsStacks: boolean;
  /** Whether it should note no lines at all, because nobody will read them. */
  readonly skipsLines?: boolean;
  /** Default: all. */
  readonly stacks?: Stacks;
}

/** The body of a queue entry of the kind `STEERED`. */
export interface SteeredEvent {
  readonly text: string;
  readonly hosts: readonly number[];
  readonly isEnd: boolean;
  run(): void;
}

/** The world's side. */
export class Steering {
  readonly #effects: Effects;
  readonly #scheduler: Scheduler;
  readonly #streams: Streams;
  readonly #unobserved: ConnectionFaults;
  #episodes = 0;

  constructor(effects: Effects, scheduler: Scheduler, streams: Streams) {
    this.#effects = effects;
    this.#scheduler = scheduler;
    this.#streams = streams;
    this.#unobserved = new ConnectionFaults(effects.hosts, () => {});
  }

  lookAt(atUs: number): void {
    this.#scheduler.schedule(atUs, LOOK, 0, 0, 0, null);
  }

  /** From now on, all random numbers also depend on the salt. */
  reseed(salt: number): void {
    this.#streams.reseed(salt);
  }

  /** Keeps the data of a connection from both ends, as a slow network would. This is no fault. */
  delay(connection: string, on: boolean): void {
    if (on) this.#unobserved.hold(connection, () => {});
    else this.#unobserved.release(connection);
  }

  /** Each message between two hosts takes this much longer. A negative time undoes that. */
  slowNetwork(delayUs: number): void {
    const { hosts, network } = this.#effects;
    for (const from of hosts)
      for (const to of hosts) if (from !== to) network.degrade(from.id, to.id, { delayUs });
  }

  /** Moves all clocks forward. Each timer that is then overdue runs once. */
  skipTime(us: number): void {
    const { hosts, life } = this.#effects;
    for (const { clock, timers } of hosts) {
      clock.skip(us);
      timers.aimAll(life.nowUs());
    }
  }

  /** @param host one of `Probe.keptDown` */
  start(host: number): void {
    this.#effects.life.bringUp(this.#effects.host(host));
  }

  wallUs(host: number): number {
    return this.#effects.host(host).clock.wallAt(this.#effects.life.nowUs());
  }

  /** The ports on which a host's programs listen. */
  portsOf(host: number): readonly number[] {
    return this.#effects.host(host).supervisor.listening();
  }

  /**
   * Call it when a server takes a statement. It then stops before its first row, so that a fault can begin.
   */
  stopStatement(server: number, request: string): void {
    this.#effects.host(server).statements.stopAt(request, 1);
  }

  /**
   * Starts an episode of a fault, in an event of its own at this instant.
   * @returns the function that ends it in the same way
   */
  inject(fault: Fault, hosts: readonly number[], request: AnsweredRequest | null): () => void {
    const effects = this.#effects;
    const id = (this.#episodes += 1);
    const when = { atUs: effects.life.nowUs() };
    const episode: Episode = { id, fault: fault.id, when, durationUs: 0, target: { hosts }, args: {} };
    const random = this.#streams.of(`0/steered/${id}`);
    const control = new EpisodeControl(effects, effects.hosts.length, random, new Touch(), false);
    control.request = request;
    const announce = (observation: Observation): void =>
      effects.life.observe(effects.host(defined(hosts[0], 'a fault hits a host')), observation);
    const schedule = (isEnd: boolean, run: () => void): void => {
      const event: SteeredEvent = { text: `${fault.id} ${isEnd ? 'ends' : 'starts'}`, hosts, isEnd, run };
      this.#scheduler.schedule(effects.life.nowUs(), STEERED, 0, id, 0, event);
    };
    schedule(false, () => {
      announce({ kind: 'faultStarted', episode: id, fault: fault.id, targets: hosts });
      fault.start(control, hosts, episode);
    });
    return () =>
      schedule(true, () => {
        fault.stop(control, hosts, episode);
        announce({ kind: 'faultEnded', episode: id, fault: fault.id });
      });
  }
}
