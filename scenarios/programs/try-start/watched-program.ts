/** Collects what one program of a try does. */
import { stripVTControlCharacters } from 'node:util';
import type { Kernel } from '../../../sim/programs/index.ts';
import type { SeenProgram, TriedProgram } from './contract.ts';

/** A server may listen first and migrate then. One that polls its database never gets quiet. */
const QUIET_SECONDS = 3;
/** Drivers try to connect for 30 s, before they give the program an error. */
const PATIENCE_SECONDS = 40;
const LIMIT_SECONDS = 120;

export class WatchedProgram {
  readonly program: TriedProgram;
  readonly kernel: Kernel;
  /** The kernel forgets the machine when its program ends. */
  readonly #machine: Kernel['machine'];
  readonly #variables = new Set<string>();
  #ports: readonly number[] = [];
  #seconds = 0;
  quietSeconds = 0;
  readonly connected = new Set<string>();
  readonly refusedLogins = new Set<string>();
  readonly missing = new Set<string>();
  newColumns = 0;
  writes = 0;
  dropsAtStart = false;

  constructor(program: TriedProgram, kernel: Kernel) {
    this.program = program;
    this.kernel = kernel;
    this.#machine = kernel.machine;
  }

  reads(variable: string): void {
    this.#variables.delete(variable);
    this.#variables.add(variable);
  }

  /** Call it once a second during its turn. @returns `starting`, `done`, or how it has failed */
  look(): 'starting' | 'done' | { readonly failure: string } {
    const { role, ready = false } = this.program;
    const { listening } = this.kernel.endpoints;
    this.#seconds += 1;
    this.quietSeconds += 1;
    this.#ports = listening.filter((port) => this.#isFixed(port));
    const mustListen = ready || role === 'server';
    if (this.kernel.service.life.hasEnded) {
      if (mustListen) return { failure: 'ended without listening' };
      return role === 'job' ? 'done' : { failure: 'ended at once' };
    }
    const isQuiet = this.quietSeconds >= QUIET_SECONDS && this.#unreachable.length === 0;
    const hasSettled = isQuiet || this.#seconds >= PATIENCE_SECONDS;
    if (hasSettled && (mustListen ? this.#ports.length > 0 : role === 'worker')) return 'done';
    if (this.#seconds < LIMIT_SECONDS) return 'starting';
    if (!mustListen) return { failure: 'did not end' };
    return { failure: listening.length > 0 ? 'listens on no fixed port' : 'did not listen' };
  }

  /** @param columns those that exist in the end */
  seen(columns: readonly string[]): SeenProgram {
    const unreachable = this.#unreachable;
    const isReached = (host: string): boolean =>
      !this.refusedLogins.has(host) && !unreachable.some((address) => address.startsWith(`${host}:`));
    // A tool asks for its own table before it creates it.
    const isTable = (name: string): boolean => columns.some((column) => `.${column}`.includes(`.${name}.`));
    return {
      name: this.program.name,
      ports: this.#ports,
      variables: [...this.#variables],
      reached: [...this.connected].filter(isReached),
      refusedLogins: [...this.refusedLogins],
      unreachable,
      addons: [...this.#machine.setbacks.addons],
      missing: [...this.missing].filter((name) => !isTable(name)),
      newColumns: this.newColumns,
      writes: this.writes,
      dropsAtStart: this.dropsAtStart,
      printed: this.#machine.printed.flat().map((line) => stripVTControlCharacters(line)),
    };
  }

  get #unreachable(): string[] {
    const { unknownHosts, closedPorts } = this.#machine.setbacks;
    return [...unknownHosts, ...closedPorts];
  }

  #isFixed(port: number): boolean {
    const { chosenPorts, socketPorts } = this.#machine;
    return ![...chosenPorts, ...socketPorts.values()].includes(port);
  }
}
