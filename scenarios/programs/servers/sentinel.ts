/** Redis Sentinels as a service. */
import { shown } from '../../../core/text/bad-option.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { PORT } from '../../../sim/programs/servers/redis/settings.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service } from '../services/services.ts';
import { commandLineWords } from './arguments.ts';
import { RESTART_MS } from './restart.ts';
import { optional, required } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** With fewer, one that fails leaves no majority. */
const REPLICAS = 3;

const sentinelOptions = {
  /** The host that is the master at first. */
  master: required<string>(),
  /** The name by which clients ask for the master (default `'mymaster'`). */
  name: optional<string>(checkName),
  /** How many Sentinels must say that the master is down (default 2). */
  quorum: optional<number>(checkWhole),
  /** After how long without a response a server counts as down (default 30,000). */
  downAfterMilliseconds: optional<number>(checkWhole),
  /**
   * How long a step of a failover may take, and half of the time until the next attempt (default 180,000).
   */
  failoverTimeout: optional<number>(checkWhole),
  /** How many replicas copy the data of a new master at once (default 1). */
  parallelSyncs: optional<number>(checkWhole),
  /** The password of the master and its replicas (default: none). */
  authPass: optional<string>(),
};

/** Settings with the same meaning as in `sentinel.conf`. */
export interface SentinelOptions extends OptionsOf<typeof sentinelOptions> {}

/**
 * Three Sentinels on port 26379, which replace a master that is down by one of its replicas.
 *
 * `services({ redis: redis(), replica: redis({ replicaOf:
 * 'redis' }), sentinel: sentinel({ master: 'redis' }) })`: programs ask `sentinel-1`, `sentinel-2` and
 * `sentinel-3` for the master `mymaster`.
 */
export function sentinel(options: SentinelOptions): Service {
  checkOptions('sentinel()', options, sentinelOptions);
  const { master, name = 'mymaster', quorum = 2, authPass, ...numbers } = options;
  if (typeof master !== 'string' || !/^\S+$/.test(master))
    refuse(
      `the host of the master is missing; got ${JSON.stringify(master)}`,
      "Write sentinel({ master: 'redis' }).",
    );
  const args = [
    ...['--monitor', `${name} ${master} ${PORT} ${quorum}`],
    ...commandLineWords(numbers),
    ...(authPass === undefined ? [] : ['--auth-pass', authPass]),
  ];
  return { run: serverProgram('sentinel'), args, restartMs: RESTART_MS, replicas: REPLICAS };
}

function checkName(name: string): void {
  if (!/^[\w.-]+$/.test(name))
    refuse(`${JSON.stringify(name)} is not a valid name`, 'Use letters, digits, "." "-" and "_": mymaster.');
}

function checkWhole(value: number, name: string): void {
  if (!Number.isSafeInteger(value) || value < 1)
    refuse(`${name} must be a whole number from 1; got ${shown(value)}`, 'Correct it, or leave it out.');
}

function refuse(what: string, next: string): never {
  throw new ScenarioError(`sentinel(): ${what}.`, next);
}
