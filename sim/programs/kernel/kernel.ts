/**
 * The kernel of a simulated machine. It turns ordinary asynchronous programs into a `Process`. Inputs from
 * its ports (a datagram, a deadline, a completed fsync) become callbacks of a program (running-program.ts).
 * Time passes only between events.
 *
 * The machine runs the program of its service, and the processes and threads that this one starts. They share
 * the disk and the network stack. As in a container, all end when the first one does.
 *
 * Fault model: as for any host. If a program is killed, its machine closes its connections, and refuses new
 * ones until the program runs again. A machine without power is silent.
 */
import { basename } from 'node:path';
import type { DiskError, Ports, Process, Random } from '../../../core/ports.ts';
import { CannotRun } from '../../cannot-run.ts';
import { heartbeat } from '../../heartbeat.ts';
import { Hiccups } from '../../faults/hiccups.ts';
import type { HostPorts } from '../../host.ts';
import type { Store } from '../../store.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { Endpoints } from '../../streams/endpoints.ts';
import { lanOf } from '../../streams/lan.ts';
import { Fleet } from '../../supervisor.ts';
import type { Supervisor } from '../../supervisor.ts';
import { isOwnPort, noHost } from '../blame/setback-words.ts';
import { projectOf } from '../checkout/project.ts';
import { interceptRealGlobals } from '../environment/real-globals.ts';
import { framesIn } from '../errors/stack.ts';
import { MachineNetwork } from '../network/machine-network.ts';
import { sharedLocalhostOf } from '../network/shared-localhost.ts';
import { signalFirst } from '../node/process/signals.ts';
import { Descriptors, nullDevice } from '../program/descriptors.ts';
import type { Guest } from '../program/guest.ts';
import { closeLeaksOf, closeLeaksOfHost } from '../program/leaks.ts';
import type { ProgramEnd } from '../program/life.ts';
import { fixAddresses } from '../network/addresses.ts';
import type { Machine } from '../program/machine.ts';
import { ProcessTable } from '../program/process-table.ts';
import type { ProgramFailure } from '../program/program-failure.ts';
import type { Program } from '../program/program.ts';
import { Setbacks } from '../program/setbacks.ts';
import { timingOf } from '../program/timing.ts';
import { currentCause, workOn } from '../trace/tracing.ts';
import { runWaiting } from './after-event.ts';
import { exited, workerDied } from './exited.ts';
import { inProject, mainOf } from './placement.ts';
import type { ProgramHost } from './program-host.ts';
import { Joining } from './joining.ts';
import { Replacement } from './replacement.ts';
import { checkDrain } from './run-scope.ts';
import { RunningProgram } from './running-program.ts';
import { howItEnded, whyNotUp } from './why-not-up.ts';

/** The only timer key that the kernel uses. */
const TIMER = 0;
/** A program that a fault has restarted may need this long until it listens. */
const STARTS_IN_US = 5_000_000;
/** From the end of a program to the start of the one that a deployment brings. */
const REPLACED_IN_US = 100_000;
/** Process ids start here, and differ between boots. */
const PIDS = 1_000;

/** The state of a machine, for reports. Result documents store the names of its fields. */
export interface MachineState {
  /** The keys, rows or requests of a built-in server. */
  readonly holds?: readonly string[];
  readonly program: string;
  readonly file: string;
  /** Null while the program runs. */
  readonly exitCode: number | null;
  /** Why it ended, and where in its files. Null if it had nothing left to do. */
  readonly ending: string | null;
  /** Ports with a listener, and ports without one that a peer tried to connect to. */
  readonly listening: readonly number[];
  readonly missed: readonly number[];
  readonly connections: readonly object[];
  /** A sentence for each name that the program looked up and that no host has, without its full stop. */
  readonly strangers: readonly string[];
  /** The names of those, and the ports of its own host where it found nothing: `localhost:6379`. */
  readonly inVain?: readonly string[];
  /** Sentences about a program that listens nowhere. */
  readonly whyNotUp?: readonly string[];
}

export class Kernel implements Process, ProgramHost {
  readonly ports: Ports;
  readonly hiccups: Hiccups;
  readonly networkStack: MachineNetwork;
  readonly endpoints: Endpoints;
  readonly unknownHosts = new Set<string>();
  /** The program of the service. Only a deployment of another version replaces it. */
  service: RunningProgram;
  machine: Machine;
  /** Sentences about the last time that this program ended by itself. */
  lastEnd: readonly string[] = [];
  /** The processes and threads that it has started, and that have not ended. */
  #others: readonly RunningProgram[] = [];
  /** Programs that ended during this event. Promises of their last callback may still be running. */
  readonly #justEnded: RunningProgram[] = [];
  readonly #program: Program;
  readonly #supervisor: Supervisor;
  readonly #replacement: Replacement;
  readonly #joining = new Joining();
  #armedAt = Infinity;
  readonly #fsyncs = new Map<number, (error: DiskError | null) => void>();
  #lastToken = 0;
  #children = 0;
  /** How often all programs were stopped. */
  #stops = 0;
  #ending: string | null = null;
  #failure: ProgramFailure | CannotRun | null = null;
  /** Starts the program again after it has ended. */
  #restart: Alarm | null = null;
  /** Whether a traced run has noted that the program listens, since its start. */
  #hasListened = false;

  constructor(ports: HostPorts, program: Program) {
    this.ports = ports;
    if (program.fixedAddresses !== undefined) fixAddresses(ports, program.fixedAddresses, program.names);
    this.hiccups = ports.hiccups ?? new Hiccups();
    this.networkStack = MachineNetwork.of(ports, TIMER, timingOf(ports));
    this.endpoints = this.networkStack.endpoints;
    this.#program = program;
    this.#supervisor = ports.supervisor ?? new Fleet(1).of(0);
    this.#supervisor.wake = () => this.#arm(ports.clock.monotonicUs());
    this.#replacement = new Replacement(this, this.#supervisor);
    this.service = this.#newService();
    this.machine = this.#newMachine();
    interceptRealGlobals();
  }

  /* Called by the world. */

  start(): void {
    checkDrain();
    const { joinsAfterMs } = this.#program;
    if (joinsAfterMs === undefined || this.ports.boot > 1) this.#boot();
    else this.#restart = this.networkStack.alarm(joinsAfterMs * 1_000, () => this.#boot());
    this.#endEvent();
  }

  receive(from: number, message: unknown): void {
    this.networkStack.receive(from, message);
    this.#replacement.received(message);
    this.#endEvent();
  }

  wake(): void {
    this.#armedAt = Infinity;
    this.networkStack.ring();
    this.#endEvent();
  }

  synced(token: number, error: DiskError | null): void {
    const notify = this.#fsyncs.get(token);
    this.#fsyncs.delete(token);
    notify?.(error);
    this.#endEvent();
  }

  killed(): Process {
    this.#stop();
    return this.networkStack;
  }

  killChild(random: Random): boolean {
    const { children } = this.machine.processes;
    if (children.length === 0) return false;
    const child = children[random.below(children.length)]!;
    this.ports.emit({ kind: 'childKilled', pid: child.pid, command: child.title });
    child.signal('SIGKILL');
    // The other programs react in an event of their own, because the host may be paused.
    this.#arm(this.ports.clock.monotonicUs());
    return true;
  }

  describe(): MachineState {
    const connections = this.endpoints.connections.map(
      ({ address: { peer, peerPort, port }, unacknowledged }) => ({
        from: port,
        to: `${lanOf(this.ports).addressOf(peer)}:${peerPort}`,
        ...(unacknowledged > 0 && { unacknowledgedBytes: unacknowledged }),
      }),
    );
    const { name: program, entry: file } = this.service.program;
    const { listening } = this.endpoints;
    const isStarting = this.ports.boot > 1 && this.service.uptimeUs() < STARTS_IN_US;
    const missed = isStarting ? [] : this.endpoints.missed;
    const ending = this.#ending;
    const hosts = [...this.service.program.names.keys()];
    const unknownHosts = [...this.unknownHosts].map((name) => noHost(name, hosts));
    const { exitCode } = this.service.life;
    const { setbacks, localhost } = this.machine;
    const { node } = this.ports;
    // With a shared localhost, the owner of that port may only have been slower to start.
    const isUnowned = (address: string): boolean =>
      isOwnPort(address) &&
      (localhost?.hostOf('tcp', Number(address.split(':').at(-1)), node) ?? node) === node;
    const inVain = [...this.unknownHosts, ...[...setbacks.closedPorts].filter(isUnowned)];
    const state = {
      program,
      file,
      exitCode,
      ending,
      listening,
      missed,
      connections,
      strangers: unknownHosts,
    };
    // Result documents and views of a host show only what can be listed.
    return Object.defineProperties(state, {
      inVain: { value: inVain },
      whyNotUp: { get: () => whyNotUp(this) },
    });
  }

  listData(isWanted?: (name: string) => boolean): readonly string[] | null {
    return this.machine.listData?.(isWanted) ?? null;
  }

  /** The service's program, and the processes and threads that it has started. */
  get programs(): readonly Guest[] {
    return [this.service, ...this.#others];
  }

  get store(): Store | undefined {
    return this.machine.store;
  }

  /** Runs a function of the service's program, as an event does. */
  call(work: () => void): void {
    this.service.run(work);
    this.#endEvent();
  }

  /* Called by programs. */

  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void {
    this.#lastToken += 1;
    this.#fsyncs.set(this.#lastToken, ended);
    start(this.#lastToken);
  }

  add(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): RunningProgram {
    const other = new RunningProgram(this, program, (end) => {
      this.#others = this.#others.filter((one) => one !== other);
      other.sockets.closeAll();
      this.#justEnded.push(other);
      const death = program.process?.clusterWorker === other ? workerDied(end) : null;
      if (death !== null) this.ports.emit(death);
      ended(end);
    });
    this.#others = [...this.#others, other];
    const cause = currentCause(this.service);
    const boot = (): void => (cause === undefined ? other.boot() : workOn(other, cause, () => other.boot()));
    // Not at once: the promises of two programs cannot be told apart.
    this.networkStack.alarm(afterUs, () => this.#others.includes(other) && boot());
    return other;
  }

  cannotRun(error: CannotRun): void {
    if (!(this.#failure instanceof CannotRun)) this.#failure = error;
  }

  get willRestart(): boolean {
    return this.#restart !== null;
  }

  #boot(): void {
    this.#restart = null;
    this.#cleanUp();
    closeLeaksOfHost(this.service);
    if (this.service.program.entry !== this.#entry) {
      this.service = this.#newService();
      this.machine = this.#newMachine();
    }
    if (this.#supervisor.phase === 'starting')
      this.ports.emit({ kind: 'deployed', file: basename(this.#entry) });
    this.#ending = null;
    this.#hasListened = false;
    this.endpoints.forgetMissed();
    this.endpoints.hasDialed = false;
    this.service.boot();
  }

  /** The file of the version that is deployed. */
  get #entry(): string {
    return this.#program.versions?.[this.#supervisor.version] ?? this.#program.entry;
  }

  #newService(): RunningProgram {
    const program = { ...this.#program, entry: this.#entry };
    const own = inProject(program, projectOf(mainOf(program)));
    return new RunningProgram(this, own, (end) => this.#serviceEnded(end));
  }

  #newMachine(): Machine {
    const { service, ports } = this;
    const main = mainOf({ ...this.#program, entry: service.program.entry });
    const stops = this.#stops;
    const pid = this.#program.isPid1 === true ? 1 : PIDS + ports.boot;
    const process = {
      pid,
      group: pid,
      title: service.program.name,
      hasEnded: false,
      descriptors: new Descriptors([nullDevice, 'log', 'log']),
      signal: (name: string) => signalFirst(service, name),
    };
    return {
      project: projectOf(main),
      main,
      hideEnvFiles: this.#program.hideEnvFiles === true,
      localhost: this.#program.sharedLocalhost === true ? sharedLocalhostOf(ports) : null,
      processes: new ProcessTable(process, () => PIDS * (ports.boot + 1) + (this.#children += 1)),
      setbacks: new Setbacks(),
      printed: [],
      listData: null,
      socketPorts: new Map(),
      chosenPorts: new Set(),
      addresses: new Map(),
      betweenEvents: (work) => {
        service.run(work);
        this.#arm(ports.clock.monotonicUs());
      },
      wake: () => this.#arm(ports.clock.monotonicUs()),
      later: (us, callback) => this.networkStack.alarm(us, () => stops === this.#stops && callback()),
      fsync: (start, ended) => this.fsync(start, (error) => stops === this.#stops && ended(error)),
    };
  }

  #serviceEnded(end: ProgramEnd): void {
    const { failure, isClean } = end;
    if (failure !== null)
      this.#ending = [`${failure.name}: ${failure.message}`, ...framesIn(failure.stack).slice(0, 1)].join(
        ', ',
      );
    this.#noteListening();
    const { isStopping } = this.#replacement;
    if (!isStopping) this.lastEnd = howItEnded(this.service, end);
    const restartUs =
      restartUsAfter(end, this.service.program, isStopping) ??
      this.#joining.restartUsAfter(end, this.service, {
        hasDialed: this.endpoints.hasDialed,
        isHealed: this.#supervisor.fleet.conditions.isHealed(),
      });
    this.ports.emit(exited(end, isStopping, restartUs !== null));
    this.#stop();
    this.#justEnded.push(this.service);
    if (restartUs !== null) this.#restart = this.networkStack.alarm(restartUs, () => this.#boot());
    else if (!isClean) this.#failure ??= failure;
  }

  #stop(): void {
    this.#restart?.cancel();
    this.#replacement.ended();
    this.#killAll();
  }

  /** Drops the work of all programs, and closes their sockets. */
  #killAll(): void {
    for (const program of [this.service, ...this.#others]) program.life.kill();
    this.#others = [];
    this.#stops += 1;
    this.machine = this.#newMachine();
    this.networkStack.closeAll();
  }

  /** Promises of a program go on after `process.exit`. A restart must not find what they have started. */
  #cleanUp(): void {
    for (const ended of this.#justEnded.splice(0)) {
      if (ended === this.service) this.#killAll();
      ended.sockets.closeAll();
      closeLeaksOf(ended);
    }
  }

  get #standsStill(): boolean {
    return this.hiccups.untilUs > 0 && this.hiccups.untilUs > this.ports.clock.monotonicUs();
  }

  #arm(atUs: number): void {
    if (atUs >= this.#armedAt) return;
    this.#armedAt = atUs;
    this.ports.timers.set(TIMER, atUs);
  }

  #noteListening(): void {
    if (this.#hasListened || this.ports.note === undefined || this.endpoints.listening.length === 0) return;
    this.#hasListened = true;
    this.ports.note({ kind: 'listened' });
  }

  /** Gives each program a turn, sends what was written, and sets the timer for the next event. */
  #endEvent(): void {
    if (!this.#standsStill) this.service.turn();
    for (const other of this.#others) if (!this.#standsStill) other.turn();
    if (this.#justEnded.length > 0) this.#cleanUp();
    this.#noteListening();
    this.#replacement.look();
    this.endpoints.flush();
    let nextAt = Math.min(this.service.nextAtUs, this.networkStack.alarms.nextAtUs);
    for (const other of this.#others) nextAt = Math.min(nextAt, other.nextAtUs);
    this.#arm(Math.max(nextAt, this.hiccups.untilUs));
    runWaiting();
    // The watchdog's limit is for one event. A second in which large programs boot has many long ones.
    heartbeat();
    if (this.#failure === null) return;
    const failure = this.#failure;
    this.#failure = null;
    throw failure;
  }
}

/** When the program starts again; null: never. @param isStopping a deployment has sent it SIGTERM */
function restartUsAfter(
  { failure, isClean }: ProgramEnd,
  program: Program,
  isStopping: boolean,
): number | null {
  const { restartMs, restartsOnlyOnFailure = false } = program;
  const hasThrown = failure !== null && failure.how !== 'exited';
  if (isStopping && !hasThrown) return REPLACED_IN_US;
  // A supervisor does not start a program again that has done its work.
  if (failure === null || restartMs === null || (isClean && restartsOnlyOnFailure)) return null;
  return restartMs * 1000;
}
