/** The options of `raftScenario()`, and their checks. */
import { inspect } from 'node:util';
import type { Fault, Nemesis } from '../../../sim/faults/faults.ts';
import { checkOptions, checkFields } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { maskedBeforeRun } from '../../engine/secrets/mask.ts';
import type { ReadMessage } from '../messages/translation.ts';
import type { Service, ServicesOptions } from '../services/services.ts';
import { serviceFields } from '../services/service.ts';
import { servicesOptions } from '../services/services.ts';
import { optional, required, pick } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const ofService = [
  'run',
  'goBuild',
  'goFolder',
  'joinsAfterMs',
  'args',
  'aliases',
  'addresses',
  'modules',
  'addons',
  'commands',
] as const;

const replicaFields = {
  /** Its environment variables. */
  env: optional<{ readonly [name: string]: string }>(),
  /** Files such as `.env` with further variables. `env` wins over them. */
  envFiles: optional<readonly string[]>(),
  /** The port at which it serves clients. `write` needs it, unless there is `via`. */
  port: optional<number>(),
};

/** One replica of a Raft: a program that runs on a host of its own. */
export interface RaftReplica
  extends Pick<Service, (typeof ofService)[number]>, OptionsOf<typeof replicaFields> {}

const ofServices = ['from', 'node', 'sharedLocalhost', 'hideEnvFiles'] as const;

const raftOptions = {
  /** The name of the scenario (default `raft`). */
  name: optional<string>(),
  /** Two or more replicas, by the names of their hosts. */
  replicas: required<{ readonly [host: string]: RaftReplica }>(),
  /**
   * Other hosts, as for `services()`, such as a broker or a gateway. The usual faults can cut a
   * replica off from them, but never crash or pause them.
   */
  services: optional<{ readonly [host: string]: string | (Service & Pick<RaftReplica, 'envFiles'>) }>(),
  /**
   * Files of variables, such as the `.env` beside a Compose file. With this option, `${NAME}` in the `env`,
   * `args` and `envFiles` of a host is replaced with a value from these files, or else from its `envFiles`.
   * All files are then read as Docker Compose reads them, and `$$` stands for a dollar sign.
   */
  interpolateFrom: optional<readonly string[]>(),
  /** The host and port to which clients send all requests, in place of the replicas: `gateway:3000`. */
  via: optional<string>(),
  /**
   * The HTTP request that writes a value: `PUT /kv/$key {"value":"$value"}`, or a line of curl. `$client` and
   * `$serial` stand for numbers that identify the request. A body that begins with `text ` is sent as plain
   * text. A call of Go's `net/rpc` is `RPC KV.Put {"Key":"$key","Value":"$value"}`, or begins with `HTTP-RPC`
   * or `JSON-RPC`.
   */
  write: optional<string>(),
  /** The HTTP request that reads a key: `GET /kv/$key`. With it, the history must be linearizable. */
  read: optional<string>(),
  /**
   * The requests that form the cluster, each with a host and a port: `['GET localhost:8001/join?id=2']`. A
   * client repeats each until it works, before any write. A `client` module may export `join()` instead.
   */
  join: optional<readonly string[]>(),
  /**
   * In place of `write` and `read`: a module that exports `write({ key, value, host, port, signal })`, and
   * optionally `read({ key, host, port, signal })`. Each asks one replica once, and throws if it refuses.
   */
  client: optional<string>(),
  /** The election timeout, in milliseconds. Faults and timeouts are multiples of it. */
  electionMs: required<number>(),
  /** The time in which the replicas start and elect a leader, if it is many election timeouts. Default: 0. */
  startMs: optional<number>(),
  /** The length of the fault phase. Default: a multiple of `electionMs`. */
  durationMs: optional<number>(),
  /** Whether replicas crash and lose power. That is only fair if they keep their state on a disk. */
  crashes: required<boolean>(),
  /** As in `scenario()`. With `'reordering'`, a power cut may lose any of the unsynced changes to names. */
  disk: optional<'ordered' | 'reordering'>(),
  /** As in `scenario()`: seeds also try worse clocks and disks, and reordered messages. */
  vary: optional<boolean>(),
  /** Translates messages whose names or encoding Stormglass does not know. */
  message: optional<ReadMessage>(),
  /**
   * How much Stormglass can read in the messages: `'logs'` (the default), `'elections'` or `'nothing'`. With
   * less than `'logs'`, messages that cannot be read do not fail a campaign. The summary always lists the
   * rules that were not checked.
   */
  messagesShow: optional<'logs' | 'elections' | 'nothing'>(),
  /** Faults in place of `raftFaults()`. */
  faults: optional<readonly (Fault | Nemesis)[]>(),
};

/** Options of `raftScenario()`. Paths are relative to the file that calls it. */
export interface RaftOptions
  extends Pick<ServicesOptions, (typeof ofServices)[number]>, OptionsOf<typeof raftOptions> {}

/** The usual length of the fault phase, in election timeouts. */
export const LENGTH = 60;

const HOUR_MS = 3_600_000;

export function refuse(what: string, next: string): never {
  throw new ScenarioError(maskedBeforeRun(`raftScenario(): ${what}.`), next);
}

/** @throws ScenarioError */
export function checkRaftOptions(options: RaftOptions): void {
  const example = 'Let npx stormglass init raft --node … write the scenario.';
  if (typeof options !== 'object' || options === null)
    refuse(`it needs options; got ${inspect(options)}`, example);
  checkOptions('raftScenario()', options, { ...raftOptions, ...pick(servicesOptions, ofServices) });
  const { replicas, write, read, client, electionMs, startMs = 0, crashes, message } = options;
  const count = typeof replicas === 'object' && replicas !== null ? Object.keys(replicas).length : 0;
  if (count < 2)
    refuse(
      `replicas must name at least two hosts; got ${count}`,
      "Write replicas: { 'raft-1': { run: './server.js' }, … }.",
    );
  for (const [name, replica] of Object.entries(replicas))
    checkReplica(name, replica, write !== undefined && options.via === undefined);
  checkOtherHosts(options);
  const { interpolateFrom = [] } = options;
  if (!Array.isArray(interpolateFrom) || interpolateFrom.some((file) => typeof file !== 'string'))
    refuse(
      `interpolateFrom must be a list of files; got ${inspect(interpolateFrom)}`,
      "Write interpolateFrom: ['./.env'].",
    );
  for (const [name, value, least] of [
    ['electionMs', electionMs, 1],
    ['startMs', startMs, 0],
  ] as const)
    if (!Number.isInteger(value) || value < least || value > HOUR_MS)
      refuse(
        `${name} must be a whole number from ${least} to ${HOUR_MS}; got ${inspect(value)}`,
        `Write ${name}: 150.`,
      );
  const { durationMs = 1 } = options;
  if (typeof durationMs !== 'number' || !(durationMs >= 0))
    refuse(
      `durationMs must be a number of at least 0; got ${inspect(durationMs)}`,
      'Write durationMs: 10_000.',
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
  if (!['logs', 'elections', 'nothing', undefined].includes(options.messagesShow))
    refuse(
      `messagesShow must be 'logs', 'elections' or 'nothing'; got ${inspect(options.messagesShow)}`,
      "Write messagesShow: 'nothing'.",
    );
  if (client !== undefined && (write ?? read) !== undefined)
    refuse('it has a client, and also write or read', 'Keep either the module or the requests.');
  const { join = [] } = options;
  if (!Array.isArray(join))
    refuse(
      `join must be a list of requests; got ${inspect(join)}`,
      "Write join: ['GET localhost:8001/join?id=2'].",
    );
  if (join.length > 0 && (write ?? client) === undefined)
    refuse('join needs clients, which send its requests', 'Add write and read, or client.');
  if (read !== undefined && write === undefined)
    refuse('read needs write', `Add write: 'PUT /kv/$key {"value":"$value"}'.`);
}

function checkOtherHosts({ replicas, services = {}, via }: RaftOptions): void {
  if (typeof services !== 'object' || services === null || Array.isArray(services))
    refuse(
      `services must be an object; got ${inspect(services)}`,
      "Write services: { gateway: './gateway.js' }.",
    );
  const both = Object.keys(services).find((host) => Object.hasOwn(replicas, host));
  if (both !== undefined)
    refuse(`"${both}" is both a replica and one of the services`, 'Rename one of them.');
  const [, host = ''] = (typeof via === 'string' && /^(.+):\d{1,5}$/.exec(via)) || [];
  if (via !== undefined && !Object.hasOwn({ ...services, ...replicas }, host))
    refuse(
      `via must name a host of the scenario and its port; got ${inspect(via)}`,
      "Write via: 'gateway:3000'.",
    );
}

function checkReplica(name: string, replica: RaftReplica, needsPort: boolean): void {
  if (typeof replica !== 'object' || replica === null)
    refuse(
      `the replica "${name}" must be an object; got ${inspect(replica)}`,
      "Write { run: './server.js' }.",
    );
  checkFields(`replica "${name}"`, replica, { ...pick(serviceFields, ofService), ...replicaFields });
  const { port } = replica;
  if (port === undefined ? needsPort : !Number.isInteger(port) || port < 1 || port > 65_535)
    refuse(
      `the replica "${name}" needs the port at which it serves clients; got ${inspect(port)}`,
      'Write port: 8080.',
    );
}
