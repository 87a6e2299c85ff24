/** Watches a run without faults: whether the programs come up, and whether they reach their databases. */
import { stripVTControlCharacters } from 'node:util';
import { group } from 'd3-array';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Handlers, Property } from '../../../properties/property.ts';
import type { ServiceFacts } from '../../../sim/faults/faults.ts';
import { Kernel } from '../../../sim/programs/index.ts';
import { packageNameIn } from '../../../sim/platform/real-paths.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import type { System } from '../../engine/author/scenario.ts';
import { showDeath } from '../../engine/run/phases.ts';
import { listening } from '../runtime/listening.ts';
import { isCrashLoop, loopsIn, type Death } from './deaths.ts';
import { Conduct, isInDoubt, whyUnreached, type Database } from './unreached.ts';

/** Drivers wait longer than this for a connection before they fail a query. */
const WAITED_US = 5_000_000;
const ACCEPTED_US = 500_000;
const ERROR_MAX = 240;
const errorLine = /(Error|Exception)( \[\w+\])?: |\berror: |\bE(CONNREFUSED|NOTFOUND) /;
const complaint = /\b(error|fatal|fail(ed|ure)|cannot|could not|unable)\b/i;
const prismaFailure = /\bPrismaClientInitializationError\b|\berror: Environment variable not found: /;

export class StartWatch {
  /** The run must have this system and this property. */
  readonly system: System;
  readonly property: Property;
  readonly deaths: Death[] = [];
  #isInVain = false;
  readonly #databases: readonly Database[];
  /** These three are by host, and have only the user's programs. */
  readonly #conduct = new Map<number, Conduct>();
  readonly #kernels = new Map<number, Kernel>();
  /** Those that have taken a request since they last started. */
  readonly #serving = new Set<number>();
  readonly #takenUs = new Map<string, number>();
  /** The open requests to servers. */
  readonly #asked = new Map<string, ObservationOf<'requestTaken'>>();
  readonly #connections = new Map<string, { from: number; to: number; atUs: number }>();

  constructor(system: System) {
    const { services = [] } = system;
    this.#databases = databasesIn(services);
    for (const { name, hosts } of services.filter(({ kind }) => kind === 'program')) {
      const conduct = new Conduct(name);
      for (const host of hosts) this.#conduct.set(host, conduct);
    }
    this.system = {
      ...system,
      process: (ports, ...rest) => {
        const process = system.process(ports, ...rest);
        if (process instanceof Kernel && this.#conduct.has(ports.node))
          this.#kernels.set(ports.node, process);
        return process;
      },
    };
    this.property = { ...listening(this.#on), id: 'start-watch', hears: ['requests'] };
  }

  readonly #on: Handlers = {
    requestTaken: (note, { node, at }) => {
      const { request, from } = note;
      if (!this.#conduct.has(node)) this.#asked.set(request, note);
      this.#reach(from, node);
      const conduct = this.#conduct.get(node);
      if (conduct === undefined) return;
      conduct.hasTaken = true;
      this.#serving.add(node);
      this.#takenUs.set(request, at);
    },
    requestAnswered: ({ request, status = 0, facts }, { node, at }) => {
      this.#hearServer(node, request, facts?.error ?? '');
      const conduct = this.#conduct.get(node);
      if (conduct === undefined || status < 400) return;
      conduct.hasWaited ||= at - (this.#takenUs.get(request) ?? at) >= WAITED_US;
      conduct.hasFailed ||= status >= 500 || conduct.hasWaited;
    },
    printed: ({ text }, { node }) => {
      const conduct = this.#conduct.get(node);
      if (conduct !== undefined) hearLine(conduct, stripVTControlCharacters(text));
    },
    // A driver may connect, and send nothing until a request needs it. A refused connection ends at once.
    connectionOpened: ({ connection, peer }, { node, at }) =>
      this.#connections.set(`${node} ${connection}`, { from: node, to: peer, atUs: at }),
    connectionClosed: ({ connection }, { node, at }) => {
      this.#reachByConnections(at);
      const database = this.#databaseAt(this.#connections.get(`${node} ${connection}`)?.to);
      if (database !== undefined) this.#conduct.get(node)?.dropped.add(database);
      this.#connections.delete(`${node} ${connection}`);
    },
    exited: (note, envelope) => this.#exited(note, envelope),
  };

  get hasTakenAny(): boolean {
    return this.#takenUs.size > 0;
  }

  /** Whether a program has taken a request, and has not ended since. */
  get isServing(): boolean {
    return this.#serving.size > 0;
  }

  /** Whether programs keep dying, and have had enough restarts. */
  isCrashLoop(nowUs: number): boolean {
    return this.#isInVain && loopsIn(this.deaths, nowUs).length > 0;
  }

  /** Call these two between events. */
  isInDoubt(nowUs: number): boolean {
    return isInDoubt(this.#lookAtAll(nowUs), this.#databases);
  }

  whyUnreached(nowUs: number): string | undefined {
    // A crash is a finding, and has its own cause.
    const isCrashing = loopsIn(this.deaths, nowUs).length > 0;
    return isCrashing ? undefined : whyUnreached(this.#lookAtAll(nowUs), this.#databases);
  }

  #exited({ code, message, error, details }: ObservationOf<'exited'>, { node: host, at }: Envelope): void {
    const conduct = this.#conduct.get(host);
    if (conduct === undefined || code === 0) return;
    if (this.#serving.delete(host)) {
      conduct.hasFailed = true;
      this.#lookAt(host);
      return;
    }
    const death = {
      host,
      atUs: at,
      message: `${this.system.hostNames?.[host]} failed: ${message}`,
      details: details ?? error?.details ?? [],
    };
    if (this.deaths.length === 0) showDeath(death);
    this.deaths.push(death);
    const isOtherStarting = [...this.#kernels].some(
      ([other, { service, endpoints }]) =>
        service.life.isAlive &&
        endpoints.listening.length === 0 &&
        !this.deaths.some((one) => one.host === other),
    );
    this.#isInVain = isCrashLoop(this.deaths, at, isOtherStarting);
  }

  #databaseAt(host: number | undefined): Database | undefined {
    return this.#databases.find(({ hosts }) => hosts.some((one) => one === host));
  }

  #hearServer(host: number, request: string, error: string): void {
    const asked = this.#asked.get(request);
    this.#asked.delete(request);
    const conduct = asked && this.#conduct.get(asked.from);
    const database = this.#databaseAt(host);
    if (conduct === undefined || database === undefined) return;
    if (database.loginError?.test(error) === true) conduct.refusedLogins.set(database, error);
    else if (error === '' && asked?.facts?.routine === undefined) conduct.used.add(database);
  }

  #reach(from: number, to: number): void {
    const database = this.#databaseAt(to);
    if (database !== undefined) this.#conduct.get(from)?.reached.add(database);
  }

  #reachByConnections(nowUs: number): void {
    for (const { from, to, atUs } of this.#connections.values())
      if (nowUs - atUs >= ACCEPTED_US) this.#reach(from, to);
  }

  #lookAtAll(nowUs: number): readonly Conduct[] {
    this.#reachByConnections(nowUs);
    for (const host of this.#kernels.keys()) this.#lookAt(host);
    return [...new Set(this.#conduct.values())];
  }

  #lookAt(host: number): void {
    const conduct = this.#conduct.get(host);
    const kernel = this.#kernels.get(host);
    if (conduct === undefined || kernel === undefined) return;
    if (conduct.reached.size === this.#databases.length) return;
    const { service, machine } = kernel;
    for (const address of machine.setbacks.closedPorts) conduct.closedPorts.add(address);
    for (const name of machine.setbacks.unknownHosts) conduct.unknownHosts.add(name);
    conduct.settings = Object.values(service.program.env);
    const { _cache: loaded } = service.builtin('module') as unknown as { readonly _cache: object };
    for (const file of Object.keys(loaded)) addPackage(conduct.packages, file);
  }
}

function databasesIn(services: readonly ServiceFacts[]): readonly Database[] {
  return [...group(services, ({ kind }) => kind)].flatMap(([kind, own]) => {
    const { faults, detection } = definitionOf(kind) ?? {};
    if (faults?.role !== 'database' || detection === undefined) return [];
    return { ...detection, names: own.map(({ name }) => name), hosts: own.flatMap(({ hosts }) => hosts) };
  });
}

function addPackage(packages: Set<string>, path: string): void {
  const name = packageNameIn(path);
  if (name !== undefined) packages.add(name);
}

function hearLine(conduct: Conduct, line: string): void {
  conduct.hasPrismaFailed ||= prismaFailure.test(line);
  if (/^\s+at /.test(line)) {
    // Later, a driver may refuse a wrong value before it has had to connect.
    if (!conduct.hasTaken) addPackage(conduct.failedPackages, line);
    return;
  }
  // The fields of an error are indented, and a vaguer line often follows it.
  const isVague = complaint.test(line) && !errorLine.test(conduct.lastError ?? '');
  if (line.startsWith('  ') || !(errorLine.test(line) || isVague)) return;
  conduct.lastError = line.trim().slice(0, ERROR_MAX);
  if (!conduct.hasTaken) conduct.errorAtStart = conduct.lastError;
}
