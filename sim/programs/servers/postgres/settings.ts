/** The command line of the server: the settings of the user, and those that the simulation needs. */
import { CannotRun } from '../../../cannot-run.ts';

/** By their names in lower case. */
export type Settings = { readonly [name: string]: string };

/** The default of PostgreSQL. */
const CONNECTIONS = 100;
/** Each one needs shared memory, of which each world has a copy. */
const CONNECTIONS_MAX = 500;

const fixed = {
  // Small, because each world has a copy. But a backend that waits keeps up to ten buffers pinned.
  shared_buffers: '8MB',
  min_dynamic_shared_memory: '4MB',
  max_wal_senders: 0,
  // There are no processes but backends.
  autovacuum: 'off',
  io_method: 'sync',
  max_worker_processes: 0,
  max_parallel_workers: 0,
  max_parallel_workers_per_gather: 0,
  max_parallel_maintenance_workers: 0,
  // PGlite's ICU has no list of languages, and would warn of each one.
  icu_validation_level: 'disabled',
  // It would sleep with a lightweight lock.
  commit_delay: 0,
  log_checkpoints: 'off',
  log_startup_progress_interval: 0,
};

/** These describe the machine of a real server: its addresses, files, logs and memory. */
const OF_THE_MACHINE =
  /^(listen_addresses|port|unix_socket_|ssl|hba_file|ident_file|data_directory|external_pid_file|log|syslog_|archive_|huge_page|wal_buffers|(min|max)_wal_size|(dynamic_)?shared_memory_type|effective_io_concurrency|maintenance_io_concurrency)/;

/** Those of the settings above for which PostgreSQL 18 takes an empty value. */
const MAY_BE_EMPTY =
  /^(listen_addresses|unix_socket_(directories|group)|ssl_crl_dir|ssl_(\w*ciphers|groups|ecdh_curve|max_protocol_version|passphrase_command)|\w+_file|data_directory|log_(connections|destination|directory|filename|line_prefix)|syslog_ident|archive_(\w*command|library))$/;

/**
 * Checks a setting that the simulation reads itself, ignores or replaces. PostgreSQL never sees its value,
 * so it cannot refuse it as it does with all other settings.
 * @returns false if a real server would not start with this value
 */
export function isValidSetting(name: string, value: string): boolean {
  if (name === 'port')
    return Number.isInteger(Number(value)) && Number(value) >= 1 && Number(value) <= 65_535;
  // A name with a dot, such as `portal.tenant`, belongs to the application, and takes any text.
  if (name.includes('.')) return true;
  const isHidden = OF_THE_MACHINE.test(name) || Object.hasOwn(fixed, name);
  return value.trim() !== '' || !isHidden || MAY_BE_EMPTY.test(name);
}

export function connectionsOf(settings: Settings): number {
  return Math.min(Number(settings['max_connections'] ?? CONNECTIONS), CONNECTIONS_MAX);
}

/** `wal_writer_delay` */
export function logDelayMs(settings: Settings): number {
  const delay = settings['wal_writer_delay'] ?? '200ms';
  return parseFloat(delay) * (/\d\s*s$/.test(delay) ? 1_000 : 1);
}

export function argumentsOf(settings: Settings): string[] {
  const given = Object.entries(settings).filter(([name]) => !OF_THE_MACHINE.test(name));
  const all = {
    max_prepared_transactions: 10,
    ...Object.fromEntries(given),
    max_connections: connectionsOf(settings) || settings['max_connections']!,
    ...fixed,
  };
  return Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
}

/** @param reason why PostgreSQL has ended at its start */
export function refusalOfSettings(reason: string): CannotRun {
  const [, library] = /^could not access file "(.*)"/.exec(reason) ?? [];
  return library === undefined
    ? new CannotRun(
        'BAD_SETUP',
        `PostgreSQL refuses its settings: ${reason}.`,
        'Correct the option settings of postgres().',
      )
    : new CannotRun(
        'UNSUPPORTED',
        `The simulated PostgreSQL does not have the library ${library}.`,
        'Remove it from the option settings of postgres().',
      );
}
