/** A Redis server as a service. */
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { PORT, Settings } from '../../../sim/programs/servers/redis/settings.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service } from '../services/services.ts';
import { given, commandLineWords } from './arguments.ts';
import { RESTART_MS } from './restart.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** The rules of the real server without a setting. */
const SAVE = '3600 1 300 100 60 10000';

const redisOptions = {
  /** Whether to keep an append-only file, and to read it at the next start. Default: false. */
  appendonly: optional<boolean>(),
  /**
   * When to fsync that file (default `'everysec'`): before each response, every second, or when the operating
   * system does it.
   */
  appendfsync: optional<'always' | 'everysec' | 'no'>(),
  /**
   * When to write snapshots, as pairs of seconds and changes (default `'3600 1 300 100 60 10000'`: after an
   * hour if anything has changed, after five minutes for 100 changes, after a minute for 10,000). `''`:
   * never. Without `appendonly`, the next start reads the latest one.
   */
  save: optional<string>(),
  /** Password of clients (default: none). */
  requirepass: optional<string>(),
  /** Kinds of changes to publish, as letters (default: none): `Ex` for expired keys. */
  notifyKeyspaceEvents: optional<string>(),
  /**
   * The host of the master. This server copies its data, follows its changes, and answers reads (default: it
   * is a master).
   */
  replicaOf: optional<string>(),
  /** A master refuses writes while it has fewer replicas that do not lag. Default: 0. */
  minReplicasToWrite: optional<number>(),
  /** A replica lags if it has not responded for this many seconds. Default: 10. */
  minReplicasMaxLag: optional<number>(),
  /** Sentinels promote the replica with the lowest number, and never one with 0 (default 100). */
  replicaPriority: optional<number>(),
  /** Whether clients may not write to a replica (default true). */
  replicaReadOnly: optional<boolean>(),
  /** Bytes of changes that a master keeps for replicas that were cut off (default one mebibyte). */
  replBacklogSize: optional<number>(),
  /** Seconds that a master waits for more replicas before it sends a copy of its data (default 5). */
  replDisklessSyncDelay: optional<number>(),
};

/** Settings with the same meaning as in Redis. */
export interface RedisOptions extends OptionsOf<typeof redisOptions> {}

/**
 * A server that speaks the Redis protocol on port 6379. After a restart it has the data of its latest
 * snapshot, or of its append-only file.
 *
 * `services({ redis: redis(), shop: './shop.ts' })`: programs connect to the host `redis`.
 */
export function redis(options: RedisOptions = {}): Service {
  checkOptions('redis()', options, redisOptions);
  const { replicaOf, ...others } = options;
  for (const [name, value] of Object.entries(others))
    checkWords(`${name} of redis()`, commandLineWords({ [name]: value }));
  const args = [
    ...commandLineWords({ save: SAVE, ...given(others) }),
    ...(replicaOf === undefined ? [] : ['--replicaof', `${replicaOf} ${PORT}`]),
    // All servers of a group have the same password, because each can become the master.
    ...(options.requirepass === undefined ? [] : ['--masterauth', options.requirepass]),
  ];
  checkWords('redis()', args);
  return { run: serverProgram('redis'), args, restartMs: RESTART_MS };
}

/** @throws ScenarioError if the server would not start with these arguments */
function checkWords(what: string, args: readonly string[]): void {
  try {
    new Settings(args);
  } catch (error) {
    throw new ScenarioError(`${what}: ${(error as Error).message}`, 'Correct it, or leave it out.');
  }
}
