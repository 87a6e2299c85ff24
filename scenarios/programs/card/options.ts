/** The options of `lockScenario()`, `electionScenario()` and `barrierScenario()`, and their checks. */
import { inspect } from 'node:util';
import type { CardLayout } from '../../../properties/programs/data/card.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service, ServicesOptions } from '../services/services.ts';
import { serviceFields } from '../services/service.ts';
import { servicesOptions } from '../services/services.ts';
import { optional, required, pick } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const cardOptions = {
  /** The name of the scenario (default `lock`, `election` or `barrier`). */
  name: optional<string>(),
  /** The module that calls your library. Each worker process loads it. */
  adapter: required<string>(),
  /**
   * The servers, by their host names, as in `services()`. Without any, the workers are processes of one host,
   * and share its files.
   */
  servers: optional<{ readonly [host: string]: string | Service }>(),
  /**
   * The longest time that the library sleeps between two attempts to take the lock. Without it, the library
   * may poll every eight seconds, or double its sleep after each attempt.
   */
  retryMaxMs: optional<number>(),
  /** Set it to false if the library must stay correct when a worker's wall clock jumps. Default: true. */
  dependsOnClocks: optional<boolean>(),
  /** States that the servers lose no data in a restart. Default: true only if their options prove that. */
  durable: optional<boolean>(),
  /**
   * States that the library works while a minority of three or more servers is away, also if it is away while
   * the lock is held. Default: false.
   */
  majoritySuffices: optional<boolean>(),
  /** How long the servers need before the first call. Default: 0. */
  startMs: optional<number>(),
};

/** The options that all report cards have. Paths are relative to the file of the scenario. */
export interface CardOptions
  extends
    Pick<ServicesOptions, 'from' | 'node' | 'setup'>,
    Pick<Service, 'modules' | 'addons'>,
    OptionsOf<typeof cardOptions> {}

const electionOptions = {
  /** The lease, from 500 ms to ten minutes. `Infinity` states that it cannot expire. */
  ttlMs: required<number>(),
  /** Whether the library renews the lease during the work. Default: true for an election, else false. */
  renews: optional<boolean>(),
  /**
   * States that the signal aborts before another caller can get the lock, unless the holder is paused.
   * Default: false.
   */
  signalsInTime: optional<boolean>(),
};

/** Options of `electionScenario()`. The adapter exports `lead(name, work, { owner })`. */
export interface ElectionOptions extends CardOptions, OptionsOf<typeof electionOptions> {}

const lockOptions = {
  /** How many callers a semaphore admits at once, up to 8. Default: 1. */
  permits: optional<number>(),
  /** States that it is a read-write lock, so that some calls get the `mode` `'read'`. Default: false. */
  readers: optional<boolean>(),
  /** A holder may ask for its lock again. The nested call has the same `owner`. Default: false. */
  reentrant: optional<boolean>(),
  /** States that one call takes several locks at once. `name` is then an array. Default: false. */
  severalNames: optional<boolean>(),
  /** The lock belongs to a whole process, so each worker gets only one call at a time. Default: false. */
  perProcess: optional<boolean>(),
};

/** Options of `lockScenario()`. The adapter exports `withLock(name, work, { owner, mode })`. */
export interface LockOptions extends ElectionOptions, OptionsOf<typeof lockOptions> {}

const barrierOptions = {
  /** The number of participants, from 2 to 8. Default: 3. */
  parties: optional<number>(),
  /** One name serves several rounds, which `generation` counts from 0. Default: false. */
  reusable: optional<boolean>(),
};

/**
 * Options of `barrierScenario()`. The adapter exports
 * `wait(name, { parties, participant, generation, signal })`.
 */
export interface BarrierOptions extends CardOptions, OptionsOf<typeof barrierOptions> {}

/** The options of a lock, an election or a barrier, after they have been checked. */
export type Stated = Omit<LockOptions, 'ttlMs'> &
  BarrierOptions & { readonly kind: CardLayout['kind']; readonly ttlMs?: number };

/** The name of the service whose replicas are the workers. */
export const WORKER = 'worker';

/** A barrier has this many participants unless the user states `parties`. */
export const DEFAULT_PARTIES = 3;

/** The function that the adapter exports. */
export const adapterExports = {
  lock: { name: 'withLock', parameters: 'name, work' },
  election: { name: 'lead', parameters: 'name, work' },
  barrier: { name: 'wait', parameters: 'name, { parties, participant }' },
} as const;

const ofAll = {
  ...cardOptions,
  ...pick(servicesOptions, ['from', 'node', 'setup']),
  ...pick(serviceFields, ['modules', 'addons']),
};
const schemaOf = {
  lock: { ...ofAll, ...electionOptions, ...lockOptions },
  election: { ...ofAll, ...electionOptions },
  barrier: { ...ofAll, ...barrierOptions },
};
const flags = [
  'renews',
  'signalsInTime',
  'readers',
  'reentrant',
  'severalNames',
  'perProcess',
  'reusable',
  'durable',
  'dependsOnClocks',
  'majoritySuffices',
] as const;
/** Each with its least and its greatest value, and an example. */
const numbers = [
  ['permits', 1, 8, 2],
  ['parties', 2, 8, 3],
  ['retryMaxMs', 0, 3_600_000, 500],
  ['startMs', 0, 3_600_000, 1_000],
] as const;
/** Below this lease, the usual delays of the simulated machines would make a renewal late. */
const TTL_MS = [500, 600_000] as const;

/** @throws ScenarioError */
export function checkedOptions(kind: Stated['kind'], options: CardOptions): Stated {
  const refuse = (what: string, next: string): never => {
    throw new ScenarioError(`${kind}Scenario(): ${what}.`, next);
  };
  const example = `Write ${kind}Scenario({ adapter: './${kind}.mjs'${kind === 'barrier' ? '' : ', ttlMs: 2_000'} }).`;
  if (typeof options !== 'object' || options === null)
    refuse(`it needs options; got ${inspect(options)}`, example);
  checkOptions<object>(`${kind}Scenario()`, options, schemaOf[kind]);
  const stated: Stated = { ...options, kind };
  const { adapter, servers = {}, ttlMs, permits = 1, readers } = stated;
  if (typeof adapter !== 'string')
    refuse(`adapter must be the path of a module; got ${inspect(adapter)}`, example);
  if (
    typeof servers !== 'object' ||
    servers === null ||
    Array.isArray(servers) ||
    typeof servers['run'] === 'string'
  )
    refuse('servers must give each server a host name', 'Write servers: { db: …, cache: … }.');
  if (WORKER in servers)
    refuse(`a server is called "${WORKER}", like the workers`, 'Give that server another name.');
  if (kind !== 'barrier' && ttlMs !== Infinity && !isWithin(ttlMs, ...TTL_MS))
    refuse(
      `ttlMs must be a whole number from ${TTL_MS.join(' to ')}, or Infinity; got ${inspect(ttlMs)}`,
      'Write the lease that the adapter asks for, such as ttlMs: 2_000, or Infinity if the lock cannot expire.',
    );
  for (const name of flags)
    if (typeof (stated[name] ?? false) !== 'boolean')
      refuse(`${name} must be true or false; got ${inspect(stated[name])}`, `Write ${name}: true.`);
  for (const [name, least, most, usual] of numbers)
    if (!isWithin(stated[name] ?? least, least, most))
      refuse(
        `${name} must be a whole number from ${least} to ${most}; got ${inspect(stated[name])}`,
        `Write ${name}: ${usual}.`,
      );
  if (readers === true && permits > 1)
    refuse(`it has readers, and also ${permits} permits`, 'State either a read-write lock or a semaphore.');
  return stated;
}

function isWithin(value: unknown, least: number, most: number): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most;
}
