/** The options of `raftScenario()`, and their checks. */
import { inspect } from 'node:util';
import type { Fault, Nemesis } from '../../../sim/faults.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { ReadMessage } from '../messages/listener.ts';
import type { Service, ServicesOptions } from '../services/services.ts';

/** One replica of a Raft: a program that runs on a host of its own. */
export interface RaftReplica extends Pick<Service, 'run' | 'args' | 'modules' | 'addons' | 'commands'> {
  /** Its environment variables. */
  readonly env?: { readonly [name: string]: string };
  /** Files such as `.env` with further variables. `env` wins over them. */
  readonly envFiles?: readonly string[];
  /** The port at which it serves clients. `write` needs it. */
  readonly port?: number;
}

/** Options of `raftScenario()`. Paths are relative to the file that calls it. */
export interface RaftOptions extends Pick<
  ServicesOptions,
  'from' | 'node' | 'sharedLocalhost' | 'hideEnvFiles'
> {
  /** The name of the scenario (default `raft`). */
  readonly name?: string;
  /** By the name of its host: two or more replicas. */
  readonly replicas: { readonly [host: string]: RaftReplica };
  /**
   * The HTTP request that writes a value: `PUT /kv/$key {"value":"$value"}`. `$client` and `$serial` stand
   * for numbers that identify the request. A body that begins with `text ` is sent as plain text.
   */
  readonly write?: string;
  /** The HTTP request that reads a key: `GET /kv/$key`. With it, the history must be linearizable. */
  readonly read?: string;
  /**
   * In place of these two: a module that exports `write({ key, value, host, port, signal })`, and perhaps
   * `read({ key, host, port, signal })`. Each asks one replica once, and throws if that one refuses.
   */
  readonly client?: string;
  /** The election timeout, in milliseconds. Faults and timeouts are multiples of it. */
  readonly electionMs: number;
  /** The time in which the replicas start and elect a leader, if it is many election timeouts. Default: 0. */
  readonly startMs?: number;
  /** How long faults happen in each run. Default: `startMs` and 60 election timeouts. */
  readonly durationMs?: number;
  /** Whether replicas crash and lose power. That is only fair if they keep their state on a disk. */
  readonly crashes: boolean;
  /** As in `scenario()`. With `'reordering'`, a power cut may lose any of the unsynced changes to names. */
  readonly disk?: 'ordered' | 'reordering';
  /** As in `scenario()`: seeds also try worse clocks and disks, and reordered messages. */
  readonly vary?: boolean;
  /** Translates messages whose names or encoding Stormglass does not know. */
  readonly message?: ReadMessage;
  /** Faults in place of the usual ones. */
  readonly faults?: readonly (Fault | Nemesis)[];
}

/** The usual length of the fault phase, in election timeouts. */
export const LENGTH = 60;

const HOUR_MS = 3_600_000;

export function refuse(what: string, next: string): never {
  throw new ScenarioError(`raftScenario(): ${what}.`, next);
}

/** @throws ScenarioError */
export function checkOptions(options: RaftOptions): void {
  const example = 'Let npx stormglass init raft --node … write the scenario.';
  if (typeof options !== 'object' || options === null)
    refuse(`it needs options; got ${inspect(options)}`, example);
  checkNames('options of raftScenario()', options, {
    name: true,
    replicas: true,
    write: true,
    read: true,
    client: true,
    electionMs: true,
    startMs: true,
    durationMs: true,
    crashes: true,
    disk: true,
    vary: true,
    message: true,
    faults: true,
    from: true,
    node: true,
    sharedLocalhost: true,
    hideEnvFiles: true,
  });
  const { replicas, write, read, client, electionMs, startMs = 0, crashes, message } = options;
  const count = typeof replicas === 'object' && replicas !== null ? Object.keys(replicas).length : 0;
  if (count < 2)
    refuse(
      `replicas must name at least two hosts; got ${count}`,
      "Write replicas: { 'raft-1': { run: './server.js' }, … }.",
    );
  for (const [name, replica] of Object.entries(replicas)) checkReplica(name, replica, write !== undefined);
  for (const [name, value, least] of [
    ['electionMs', electionMs, 1],
    ['startMs', startMs, 0],
  ] as const)
    if (!Number.isInteger(value) || value < least || value > HOUR_MS)
      refuse(
        `${name} must be a whole number from ${least} to ${HOUR_MS}; got ${inspect(value)}`,
        `Write ${name}: 150.`,
      );
  if (typeof crashes !== 'boolean')
    refuse(
      `crashes must be true or false; got ${inspect(crashes)}`,
      'Write crashes: true if the replicas keep their state on a disk.',
    );
  if (message !== undefined && typeof message !== 'function')
    refuse(
      `message must be a function; got ${inspect(message)}`,
      'Write message: ({ json }) => ({ term: json.epoch, … }).',
    );
  if (client !== undefined && (write ?? read) !== undefined)
    refuse('it has a client, and also write or read', 'Keep either the module or the requests.');
  if (read !== undefined && write === undefined)
    refuse('read needs write', `Add write: 'PUT /kv/$key {"value":"$value"}'.`);
}

function checkReplica(name: string, replica: RaftReplica, needsPort: boolean): void {
  if (typeof replica !== 'object' || replica === null)
    refuse(
      `the replica "${name}" must be an object; got ${inspect(replica)}`,
      "Write { run: './server.js' }.",
    );
  checkNames(`replica "${name}"`, replica, {
    run: true,
    args: true,
    env: true,
    envFiles: true,
    port: true,
    modules: true,
    addons: true,
    commands: true,
  });
  const { port } = replica;
  if (port === undefined ? needsPort : !Number.isInteger(port) || port < 1 || port > 65_535)
    refuse(
      `the replica "${name}" needs the port at which it serves clients; got ${inspect(port)}`,
      'Write port: 8080.',
    );
}
