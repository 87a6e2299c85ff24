/**
 * The *director* is the only client of a scripted run, which tests a user's lock with one fault at one chosen
 * point. It plays the run's *scene*: a generator that makes calls in a fixed order, and yields what it waits
 * for.
 *
 * One worker process is the *victim*. Each time it sends a request, begins a file operation or starts its
 * work, the director emits a `cardMoment`. The plan's fault is triggered by the nth of these *moments*. The
 * *rivals* are the callers in other workers, which compete for the lock meanwhile.
 */
import type {
  CardObservation,
  Moment,
  VictimPhase,
} from '../../../../properties/programs/data/card-observations.ts';
import type { Outcome } from '../../../../core/observe.ts';
import type { Ports } from '../../../../core/ports.ts';
import { VICTIM } from '../../../../properties/programs/card/run-facts.ts';
import type { Ask, ClientProcess, Done } from '../../../engine/author/scenario.ts';
import type { Crew } from '../crew.ts';
import type { CardCall } from '../load.ts';
import { adapterExports, type Stated } from '../options.ts';
import type { Setting } from '../setting.ts';
import type { Task } from '../worker.ts';
import { playBarrier } from './barrier-scenes.ts';
import { playLock } from './lock-scenes.ts';
import type { Script } from './script.ts';
import { leases, type Part, type Playing, type Stage, type Wait } from './stage.ts';

interface Surroundings {
  readonly stated: Stated;
  readonly setting: Setting;
  readonly ports: Ports;
  readonly crew: Crew;
  readonly done: Done;
  readonly ask: Ask;
}

/** A scene, and what it waits for. */
interface Thread {
  readonly scene: Playing;
  until: NonNullable<Wait['until']>;
  atUs: number;
}

const TIMER = 0;
/**
 * The length of work that each call declares, in leases. The scene decides when the work really ends. The
 * checkers see this value, and a nested call works for a part of it.
 */
const WORK_LEASES = 0.05;

/** The plan has one operation, which lasts as long as the scene. The calls are extra operations of it. */
export function directorOf(script: Script, surroundings: Surroundings): ClientProcess {
  const director = new Director(script, surroundings);
  return { invoke: (id) => director.begin(id), wake: () => director.play(), receive() {} };
}

class Director implements Stage {
  readonly script: Script;
  readonly stated: Stated;
  readonly setting: Setting;
  readonly parts: DirectedCall[] = [];
  hitUs = Infinity;
  watched: Stage['watched'] = null;
  /** The worker that the next fault of a process hits. */
  target = VICTIM;
  readonly #around: Surroundings;
  readonly #threads = new Set<Thread>();
  /** A client may report the end of an operation only in an event of its own. */
  readonly #ended: [id: number, outcome: Outcome][] = [];
  #waitsForWorkers = false;
  #moments = 0;
  /**
   * The time of the victim's last step, on its own clock. Data that leaves at one instant is one step, even
   * if it goes to several servers.
   */
  #steppedUs = -1;

  constructor(script: Script, surroundings: Surroundings) {
    this.script = script;
    this.stated = surroundings.stated;
    this.setting = surroundings.setting;
    this.#around = surroundings;
  }

  get nowUs(): number {
    return this.#around.ports.clock.monotonicUs();
  }

  begin(id: number): void {
    this.#around.crew.script = this;
    this.emit({ kind: 'cardScriptBegan' });
    this.beside(this.#wholeScript(id));
    this.play();
  }

  /** Resumes the scenes until all of them wait. */
  play(): void {
    for (const [id, outcome] of this.#ended.splice(0)) this.#around.done(id, outcome, null);
    const ready = (): Thread | undefined =>
      [...this.#threads].find(({ until, atUs }) => atUs <= this.nowUs || until());
    for (let thread = ready(); thread !== undefined; thread = ready()) this.#resume(thread);
    const nextUs = Math.min(...[...this.#threads].map(({ atUs }) => atUs));
    if (nextUs !== Infinity) this.#around.ports.timers.set(TIMER, nextUs);
  }

  ask(worker: number, given: Pick<CardCall, 'names' | 'reads' | 'nests'> = {}): Part {
    const { kind } = this.stated;
    const { crew, ask } = this.#around;
    // A barrier knows its participants by their numbers.
    const caller = kind === 'barrier' ? worker + 1 : this.parts.length + 1;
    const work = kind !== 'barrier' && { workMs: Math.round(leases(this, WORK_LEASES) / 1_000) };
    const call = { f: adapterExports[kind].name, caller, worker: worker + 1, ...work, ...given };
    const id = ask(call);
    const part = new DirectedCall(worker, this.nowUs);
    this.parts.push(part);
    const onEnd = (outcome: Outcome): void => {
      part.outcome = outcome;
      this.#ended.push([id, outcome]);
      this.#wake();
    };
    part.task = crew.hand(id, call, onEnd, (leave) => {
      // Through the event loop of the worker, because a fault may have paused it.
      const guest = crew.workerAt(worker)?.guest;
      part.entered(this.nowUs, () => {
        guest?.io(part, leave);
        guest?.machine.wake();
      });
      if (worker === VICTIM) this.#offer({ what: 'works' });
      this.#wake();
    });
    part.task.onTold = () => this.#wake();
    return part;
  }

  beside(scene: Playing): () => boolean {
    const thread = { scene, until: () => true, atUs: Infinity };
    this.#threads.add(thread);
    return () => !this.#threads.has(thread);
  }

  stepped(worker: number, moment: Moment): void {
    const nowUs = this.#around.crew.workerAt(worker)?.guest.ports.clock.monotonicUs();
    if (worker !== VICTIM || nowUs === undefined || nowUs === this.#steppedUs) return;
    this.#steppedUs = nowUs;
    this.#offer(moment);
  }

  joined(): void {
    if (this.#waitsForWorkers) this.#wake();
  }

  victimIsDue(): void {
    this.#offer({ what: 'is-due' });
  }

  cue(worker: number, kind: 'cardDoomed' | 'cardResumed'): void {
    this.target = kind === 'cardDoomed' ? worker : this.target;
    this.#around.crew.workerAt(worker)?.emit({ kind });
  }

  emit(observation: CardObservation): void {
    this.#around.ports.emit(observation);
  }

  *#wholeScript(id: number): Playing {
    // A rival whose worker is still down would try nothing during the fault, and the script would pass.
    const { loads } = this.#around.crew;
    this.#waitsForWorkers = loads.areRetried;
    if (this.#waitsForWorkers) yield { until: () => !loads.areRetried };
    this.#waitsForWorkers = false;
    yield* this.stated.kind === 'barrier' ? playBarrier(this) : playLock(this);
    this.#around.done(id, 'ok', null);
    this.emit({ kind: 'cardScriptEnded' });
  }

  #resume(thread: Thread): void {
    const next = thread.scene.next();
    if (next.done === true) {
      this.#threads.delete(thread);
      return;
    }
    const { until = () => false, forUs = Infinity } = next.value;
    thread.until = until;
    thread.atUs = this.nowUs + forUs;
  }

  /**
   * Emits a moment of the victim. The fault's trigger counts the same observations, so the director knows
   * when the fault begins.
   */
  #offer(moment: Moment): void {
    const victim = this.#around.crew.workerAt(VICTIM);
    if (this.watched === null || this.hitUs !== Infinity || victim === undefined) return;
    victim.emit({ kind: 'cardMoment', phase: this.#phaseOfVictim(this.watched), ...moment });
    if (this.#moments === this.script.moment) {
      this.hitUs = this.nowUs;
      this.target = VICTIM;
      this.#wake();
    }
    this.#moments += 1;
  }

  #phaseOfVictim(beforeEntry: VictimPhase): VictimPhase {
    const part = this.parts.findLast(({ worker }) => worker === VICTIM);
    if (part?.isOver === true) return 'releases';
    if (part?.hasEntered !== true) return beforeEntry;
    return part.task?.phase === 'inside' ? 'keeps' : 'releases';
  }

  #wake(): void {
    this.#around.ports.timers.set(TIMER, this.nowUs);
  }
}

class DirectedCall implements Part {
  readonly worker: number;
  readonly askedUs: number;
  enteredUs = Infinity;
  task: Task | undefined;
  outcome: Outcome | undefined;
  #endWork: (() => void) | undefined;
  #isToldToLeave = false;

  constructor(worker: number, askedUs: number) {
    this.worker = worker;
    this.askedUs = askedUs;
  }

  get hasEntered(): boolean {
    return this.#endWork !== undefined;
  }

  get isInside(): boolean {
    return this.hasEntered && !this.#isToldToLeave && !this.isOver;
  }

  get awaitsSignal(): boolean {
    return this.isInside && this.task?.signal?.aborted === false;
  }

  get isOver(): boolean {
    return this.outcome !== undefined;
  }

  get hasFailed(): boolean {
    return this.isOver && this.outcome !== 'ok';
  }

  entered(nowUs: number, endWork: () => void): void {
    this.enteredUs = nowUs;
    this.#endWork = endWork;
    if (this.#isToldToLeave) endWork();
  }

  leave(): void {
    if (this.isInside) this.#endWork?.();
    this.#isToldToLeave = true;
  }
}
