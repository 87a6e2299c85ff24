/**
 * The harness in which a generator function (a `Script`) controls a simulation and makes all clients' calls.
 * The generator yields what it waits for, and is resumed between two events.
 */
import assert from 'node:assert';
import type { Envelope, KnownObservation, Observation } from '../../../../core/observe.ts';
import type { Process } from '../../../../core/ports.ts';
import { StepLog, type Step } from '../../../../properties/backends/atomic/steps.ts';
import { addAt } from '../../../../properties/map-entries.ts';
import { heartbeat, ownWork } from '../../../../sim/heartbeat.ts';
import type { Probe, Steering, Traffic } from '../../../../sim/faults/steering.ts';
import type { World } from '../../../../sim/world.ts';
import type { Caller } from '../../../engine/run/clients.ts';
import type { SteeredWorld } from '../../../programs/runtime/steerer.ts';
import { AFTERWARDS_TIMER } from '../../../engine/run/load-timer.ts';
import { LeftOutLog } from '../plan/caps.ts';
import { CrashLog } from './crash-log.ts';
import { Gate } from './gate.ts';
import type { Hosts } from './hosts.ts';
import { Sends } from './sends.ts';
import { ServerData } from './server-data.ts';
import { Timers } from './timers.ts';

interface Wait {
  readonly untilUs: number;
  readonly isOver: () => boolean;
}

export type Script<T = void> = Generator<Wait, T, void>;

export interface Call {
  /** -1 until its client has begun it. */
  id: number;
  readonly fromUs: number;
  end: { readonly atUs: number; readonly isOk: boolean; readonly value: unknown } | null;
}

/** A script hears of steps at once, in the middle of an event. It may only inject faults then. */
export interface StepListener {
  taken?(step: Step): void;
  stopped?(step: Step): void;
  answered?(step: Step): void;
  stubFails?(step: Step): boolean;
}

/** What a script needs from the start of its world. */
export interface Needs {
  readonly needsLines: boolean;
  readonly watchesTimers: boolean;
  readonly keptDown: readonly number[];
  readonly effort?: number;
}

export interface Settling {
  readonly quietUs: number;
  readonly maxUs: number;
  /** Whether a step shows that the system is still at work. */
  readonly isWork: (step: Step) => boolean;
  /** Ends the wait early. */
  readonly isOver?: () => boolean;
}

/** A step without a response for so long has been lost. */
const LOST_US = 30_000_000;
const LOOK_US = 20_000;
/** A system that has served no request after so many crashes does not come up. */
const CRASHES_MAX = 12;
const never = (): boolean => false;

export class TrialHarness<Result = unknown> implements SteeredWorld, Probe {
  readonly hosts: Hosts;
  readonly steps: StepLog;
  readonly crashes: CrashLog;
  readonly gate: Gate;
  readonly data: ServerData;
  readonly sends: Sends;
  readonly timers: Timers | undefined;
  readonly keptDown: readonly number[];
  readonly needsLines: boolean;
  readonly leftOut: LeftOutLog;
  /** The value that the script has returned. A script may also set it earlier. */
  result: Result | undefined;
  listener: StepListener = {};
  onTraffic: ((traffic: Traffic) => void) | null = null;
  isInTrial = false;
  isRecorded = false;
  /** The functions whose requests have succeeded in a trial. */
  readonly succeeded = new Set<string>();
  readonly #world: () => World;
  readonly #script: Script<Result>;
  #wait: Wait = { untilUs: 0, isOver: never };
  readonly #callers = new Map<number, Caller>();
  readonly #due = new Map<number, { readonly op: unknown; readonly call: Call }[]>();
  readonly #open = new Map<number, Call>();
  #lastCall: Call | null = null;
  /** Called at each crash of a program, until a request of HTTP has succeeded. */
  #onCrash: (() => void) | null = null;
  #delayed: { readonly atUs: number; readonly work: () => void }[] = [];

  constructor(
    hosts: Hosts,
    world: () => World,
    needs: Needs,
    script: (harness: TrialHarness) => Script<Result>,
  ) {
    this.hosts = hosts;
    this.needsLines = needs.needsLines;
    this.keptDown = needs.keptDown;
    this.leftOut = new LeftOutLog(needs.effort);
    this.timers = needs.watchesTimers ? new Timers() : undefined;
    this.#world = world;
    this.steps = new StepLog((host) => hosts.roleOf(host));
    this.crashes = new CrashLog(needs.keptDown);
    this.gate = new Gate(hosts, (connection, on) => this.steering.delay(connection, on));
    this.sends = new Sends((connection, on) => this.steering.delay(connection, on));
    this.data = new ServerData(hosts, world);
    this.#script = script(this);
  }

  get probe(): Probe {
    return this;
  }

  /** Programs get their hooks for lines when they start. After that, only a trial needs them. */
  get skipsLines(): boolean {
    return this.#lastCall !== null && !this.wantsStacks;
  }

  get wantsStacks(): boolean {
    return this.isInTrial || this.isRecorded;
  }

  get nowUs(): number {
    return this.#world().nowUs;
  }

  get events(): number {
    return this.#world().events;
  }

  get wallMs(): number {
    return this.steering.wallUs(this.hosts.ofClient(0)) / 1_000;
  }

  get steering(): Steering {
    const { steering } = this.#world();
    assert(steering != null, 'a world with a probe can be steered');
    return steering;
  }

  get lastCall(): Call {
    assert(this.#lastCall !== null, 'the script has made a call');
    return this.#lastCall;
  }

  #callerOf(host: number): Caller {
    const caller = this.#callers.get(host);
    assert(caller !== undefined, 'a script waits until the clients have started');
    return caller;
  }

  /** Whether all clients have started, have waited for the services, and have logged in. */
  get areClientsReady(): boolean {
    const callers = [...this.#callers.values()];
    return (
      callers.length === this.hosts.clients && callers.every(({ client }) => client.isWaiting?.() !== true)
    );
  }

  /** The ports on which a host's programs listen. */
  portsOf(host: number): readonly number[] {
    return this.steering.portsOf(host);
  }

  /* Called by the script. */

  /** @returns false if the time has run out */
  *until(isOver: () => boolean, maxUs: number): Script<boolean> {
    if (!isOver()) yield { untilUs: this.nowUs + maxUs, isOver };
    return isOver();
  }

  *sleep(us: number): Script {
    yield* this.until(never, us);
  }

  /** Sleeps, and returns the steps that were answered meanwhile. */
  *stepsDuring(us: number): Script<readonly Step[]> {
    const seen = this.steps.answered.length;
    yield* this.sleep(us);
    return this.steps.answered.slice(seen);
  }

  /** Each start of a large program takes seconds. So a crash loop ends the world, with this result. */
  endAtCrashLoop(result: Result | undefined): void {
    let crashes = 0;
    this.#onCrash = () => {
      crashes += 1;
      if (crashes < CRASHES_MAX) return;
      this.result ??= result;
      this.#world().stop();
    };
  }

  /** Waits until the system has done no work for a while. */
  *settle({ quietUs, maxUs, isWork, isOver = never }: Settling): Script {
    const endUs = this.nowUs + maxUs;
    let untilUs = this.nowUs + quietUs;
    while (this.nowUs < Math.min(untilUs, endUs)) {
      const seen = this.steps.answered.length;
      if (yield* this.until(isOver, Math.min(untilUs, endUs) - this.nowUs)) return;
      const last = this.steps.answered.slice(seen).findLast(isWork);
      if (last !== undefined) untilUs = last.answeredUs + quietUs;
      if (this.hasOpenStep()) untilUs = Math.max(untilUs, this.nowUs + LOOK_US);
    }
  }

  /** Whether a database or an outside service is working on a request. */
  hasOpenStep(to?: Step['to']): boolean {
    const { open } = this.steps;
    for (const step of open.values()) if (this.nowUs - step.takenUs > LOST_US) open.delete(step.request);
    return [...open.values()].some(
      (step) => step.to !== 'service' && step.to === (to ?? step.to) && !step.blocks,
    );
  }

  later(us: number, work: () => void): void {
    this.#delayed.push({ atUs: this.nowUs + us, work });
    this.steering.lookAt(this.nowUs + us);
  }

  /** @param client its number, from 0 */
  call(client: number, op: unknown): Call {
    const host = this.hosts.ofClient(client);
    const call: Call = { id: -1, fromUs: this.nowUs, end: null };
    this.#lastCall = call;
    addAt(this.#due, host, { op, call });
    const { timers, clock } = this.#callerOf(host).ports;
    timers.set(AFTERWARDS_TIMER, clock.monotonicUs());
    return call;
  }

  /* Called by the world. */

  look(): void {
    const { nowUs } = this;
    if (this.#delayed.some(({ atUs }) => atUs <= nowUs)) {
      const due = this.#delayed.filter(({ atUs }) => atUs <= nowUs);
      this.#delayed = this.#delayed.filter((timer) => !due.includes(timer));
      for (const { work } of due) work();
    }
    while (!this.#world().isStopped && (nowUs >= this.#wait.untilUs || this.#wait.isOver())) {
      heartbeat();
      // A script only schedules the events of programs. The time that it takes to check is not theirs.
      const next = ownWork(() => this.#script.next());
      if (next.done === true) {
        this.result = next.value;
        return this.#world().stop();
      }
      this.#wait = next.value;
      this.steering.lookAt(next.value.untilUs);
    }
  }

  traffic(traffic: Traffic): void {
    this.gate.hear(traffic);
    this.onTraffic?.(traffic);
    if (traffic.isSent && this.hosts.isProgram(traffic.host)) this.sends.hear(traffic, this.nowUs);
  }

  stubFails(request: string): boolean {
    const step = this.steps.open.get(request);
    return step !== undefined && this.listener.stubFails?.(step) === true;
  }

  hear(observation: Observation, envelope: Envelope): void {
    const note = observation as KnownObservation;
    if (note.kind === 'completed') {
      const call = this.#open.get(note.id);
      this.#open.delete(note.id);
      if (call !== undefined)
        call.end = { atUs: envelope.at, isOk: note.outcome === 'ok', value: note.value };
    }
    if (note.kind === 'requestAnswered' && note.status !== undefined && note.status < 400)
      this.#onCrash = null;
    if (note.kind === 'exited' && note.code !== 0) this.#onCrash?.();
    this.crashes.hear(note, envelope);
    const step = this.steps.hear(note, envelope);
    if (step === undefined) return;
    if (note.kind === 'requestTaken') this.listener.taken?.(step);
    else if (note.kind === 'requestAnswered') this.listener.answered?.(step);
    else if (note.kind === 'statementPaused' && note.row !== undefined) this.listener.stopped?.(step);
  }

  drive(caller: Caller, process: Process): Process {
    const host = caller.ports.node;
    this.#callers.set(host, caller);
    const begin = (): void => {
      for (const { op, call } of this.#due.get(host)?.splice(0) ?? []) {
        call.id = caller.ask(op);
        this.#open.set(call.id, call);
        caller.client.invoke(call.id, op, 0);
      }
    };
    return { ...process, wake: (key) => (key === AFTERWARDS_TIMER ? begin() : process.wake(key)) };
  }
}
