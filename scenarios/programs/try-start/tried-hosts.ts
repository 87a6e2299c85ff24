/** The hosts of a try. The built-in servers start first, then each program in its turn, and then a client. */
import type { Ports, Process } from '../../../core/ports.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { Program } from '../../../sim/programs/index.ts';
import { Kernel, machineCodec, whyNotUp } from '../../../sim/programs/index.ts';
import { definitionOf, kindOf, protocols } from '../../../sim/programs/servers/index.ts';
import type { System } from '../../engine/author/scenario.ts';
import { LOAD_TIMER } from '../../engine/run/load-timer.ts';
import { programKind } from '../runtime/runtime.ts';
import type {
  Failure,
  RouterSummary,
  SeenResponse,
  TriedProgram,
  TriedRouter,
  TryOrder,
  TryResult,
} from './contract.ts';
import { clientText, requestsFor, routesOfLogin, type TriedRequest } from './requests.ts';
import { WatchedProgram } from './watched-program.ts';

const LOOK_US = 250_000;

export class TriedHosts {
  readonly system: System;
  readonly #order: TryOrder;
  readonly #hosts: readonly Program[];
  readonly #servers: Kernel[] = [];
  /** By host. A program has an entry from its start on. */
  readonly #watched = new Map<number, WatchedProgram>();
  /** The host whose turn it is. The one after the last in `#hosts` is the client. */
  #turn: number;
  /** Null until the built-in servers have started. */
  #schema: Pick<TryResult, 'columns' | 'rules'> | null = null;
  #failure: Failure | null = null;
  /** The program that handles the current event, or has handled the last one. */
  #running: WatchedProgram | undefined;
  readonly #routerOf: (host: number) => TriedRouter;
  /** Both are set when the client starts. */
  #router: TriedRouter | undefined;
  #requests: readonly TriedRequest[] = [];
  readonly #responses: SeenResponse[] = [];

  /** @param hosts the built-in servers, and then the programs of the order */
  constructor(order: TryOrder, hosts: readonly Program[], routerOf: (host: number) => TriedRouter) {
    const first = hosts.length - order.programs.length;
    this.#order = order;
    this.#hosts = hosts;
    this.#routerOf = routerOf;
    this.#turn = first;
    this.system = {
      name: 'try',
      kind: programKind(),
      // With this field, its plan has the same network as that of `services()`.
      services: [],
      servers: hosts.length + 1,
      hostNames: [...hosts.map(({ name }) => name), 'client'],
      codec: machineCodec(protocols),
      process: (ports) =>
        ports.node < first ? this.#server(ports) : this.#inTurn(ports, order.programs[ports.node - first]),
    };
  }

  get isOver(): boolean {
    return this.#failure !== null || this.#turn > this.#hosts.length;
  }

  reads(variable: string): void {
    this.#running?.reads(variable);
  }

  /** Call it after each second. */
  look(): void {
    this.#schema ??= this.#listSchema();
    // A server closes the connection of a client that it refuses.
    for (const [host, { kernel }] of this.#watched)
      for (const { address } of kernel.endpoints.connections) this.#noteUse(host, address.peer);
    const watched = this.#watched.get(this.#turn);
    const state = watched?.look() ?? 'starting';
    if (watched === undefined || state === 'starting') return;
    const before = new Set(this.#schema.columns);
    this.#schema = this.#listSchema();
    watched.newColumns = this.#schema.columns.filter((column) => !before.has(column)).length;
    const { program, kernel } = watched;
    if (state !== 'done') {
      const lines = [`${program.name} ${state.failure}.`, ...whyNotUp(kernel)];
      this.#failure = { program: program.name, lines, isRefusal: false, isIdle: true };
    } else this.#turn += 1;
  }

  /** The handlers that tell each program what the built-in servers have got from it. */
  handlers(): Handlers {
    const senders = new Map<string, number>();
    return {
      requestTaken: ({ request, from, facts }, { node }) => {
        senders.set(request, from);
        this.#noteUse(from, node);
        const { dropping } = definitionOf(kindOf(this.#hosts[node]!))?.detection ?? {};
        if (from === this.#turn && dropping?.test(facts?.shape ?? '') === true)
          this.#watched.get(from)!.dropsAtStart = true;
      },
      requestAnswered: ({ request, facts: { error = '' } = {} }, { node }) => {
        const sender = this.#watched.get(senders.get(request) ?? -1);
        const server = this.#hosts[node]!;
        const { missingError, loginError } = definitionOf(kindOf(server))?.detection ?? {};
        const missing = missingError?.exec(error)?.[1];
        if (missing !== undefined) sender?.missing.add(missing.replaceAll('"', ''));
        if (loginError?.test(error) === true) sender?.refusedLogins.add(server.name);
      },
      statementRan: ({ request, facts }) => {
        const hasWritten = facts?.writes.some(({ kind, hasChanged }) => hasChanged && kind !== 'removal');
        if (hasWritten && senders.get(request) === this.#turn) this.#watched.get(this.#turn)!.writes += 1;
      },
    };
  }

  /** @param ended how the last event has ended the run, if it has */
  result(ended: Omit<Failure, 'program'> | null): TryResult {
    const { columns = [], rules = [] } = this.#schema ?? {};
    const all = [...this.#watched.values()].map((watched) => watched.seen(columns));
    const client = all[this.#order.programs.length];
    const failure = ended === null ? this.#failure : { ...ended, program: this.#running?.program.name };
    const responses = [...this.#responses];
    const { path = '' } = this.#requests[responses.length % this.#requests.length] ?? {};
    if (client !== undefined && ended !== null)
      responses.push({ port: 0, path, status: 'crash', text: ended.lines[0] ?? '' });
    return {
      programs: all.filter((seen) => seen !== client),
      // A program that dies of a made-up request has started all the same.
      failure: client === undefined ? failure : null,
      responses,
      ...(this.#router !== undefined && { router: summaryOf(this.#router, responses) }),
      columns,
      rules,
    };
  }

  #noteUse(host: number, server: number): void {
    const name = this.#servers[server]?.service.program.name;
    if (name !== undefined) this.#watched.get(host)?.connected.add(name);
  }

  #listSchema(): Pick<TryResult, 'columns' | 'rules'> {
    const all = this.#servers.flatMap(({ machine }) => machine.listSchema?.() ?? []);
    return { columns: all.flatMap(({ columns }) => columns), rules: all.flatMap(({ rules }) => rules) };
  }

  #server(ports: Ports): Kernel {
    const kernel = new Kernel(ports, this.#hosts[ports.node]!);
    this.#servers[ports.node] = kernel;
    return kernel;
  }

  #client(): Program {
    const [host, server] = [...this.#watched].find(([, { program }]) => program.role === 'server')!;
    this.#router = this.#routerOf(host);
    this.#requests = requestsFor(this.#order.paths, this.#router.routes);
    const text = clientText(server.program.name, server.seen([]).ports, this.#requests);
    const noteResponse = (json: string): number => this.#responses.push(JSON.parse(json) as SeenResponse);
    return {
      ...this.#hosts[host]!,
      name: 'client',
      env: {},
      entryModule: { file: '/client.cjs', text },
      // A machine keeps only the last lines that it has printed.
      prepare: ({ globals }) => void Object.assign(globals['process'] as object, { noteResponse }),
    };
  }

  #inTurn(ports: Ports, program: TriedProgram = { name: 'client', role: 'job', run: '' }): Process {
    const kernel = (): Kernel | undefined => (this.#running = this.#watched.get(ports.node))?.kernel;
    const wait = (): void => ports.timers.set(LOAD_TIMER, ports.clock.monotonicUs() + LOOK_US);
    const look = (): void => {
      const started = this.#watched.get(ports.node)?.kernel;
      if (started === undefined && this.#schema !== null && this.#turn === ports.node) {
        const own = this.#hosts[ports.node] ?? this.#client();
        const made = new Kernel(ports, program.role === 'job' ? { ...own, isJob: true } : own);
        this.#watched.set(ports.node, new WatchedProgram(program, made));
        kernel()?.start();
      }
      if (this.#turn <= ports.node) wait();
      else if (program.ready === true) kernel()?.call(() => started?.service.life.exit(0));
    };
    return {
      start: wait,
      wake: (key) => (key === LOAD_TIMER ? look() : kernel()?.wake()),
      receive: (from, message) => {
        kernel()?.receive(from, message);
        if (this.#running !== undefined) this.#running.quietSeconds = 0;
      },
      synced: (token, error) => kernel()?.synced(token, error),
      describe: () => this.#watched.get(ports.node)?.kernel.describe() ?? null,
    };
  }
}

function summaryOf({ frameworks, routes }: TriedRouter, responses: readonly SeenResponse[]): RouterSummary {
  const writes = routes.filter(({ method, isQuery }) => !/^(GET|HEAD|OPTIONS)$/.test(method) && !isQuery);
  return {
    frameworks,
    routes: routes.length,
    writes: writes.length,
    ofLogin: routesOfLogin(routes, responses),
  };
}
