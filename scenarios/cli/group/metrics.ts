/** The metrics of one replica, in Prometheus' format. Only `serve --http` loads this file. */
import { createRequire } from 'node:module';
import type * as Prometheus from 'prom-client';
import { FileDisk } from '../../../core/host/index.ts';
import type { HostDisk, SyncEnded } from '../../../core/host/index.ts';
import type { ReplicaStatus } from '../../../core/host/running-replica.ts';
import { ownLevel } from '../../../core/level.ts';
import type { Observation, ObservationOf } from '../../../core/observe.ts';
import type { FileHandle } from '../../../core/ports.ts';
import { packageVersion } from '../../engine/project/build-identity.ts';

// The package has a copy of only these five (`dev/build/copied-packages.mjs`).
const require = createRequire(import.meta.url);
const { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } =
  require('prom-client') as typeof Prometheus;

type Peer = ReplicaStatus['peers'][number];

const ofReplica: readonly (readonly [string, string, (status: ReplicaStatus) => number | boolean])[] = [
  ['has_leader', '1 if this replica knows a leader, else 0.', ({ leader }) => leader >= 0],
  ['is_leader', '1 if this replica leads, else 0.', ({ role }) => role === 'leader'],
  ['is_learner', '1 if this replica is a learner, else 0.', ({ role }) => role === 'learner'],
  ['term', 'The current term.', ({ term }) => term],
  ['last_index', 'The last entry in the log.', ({ lastIndex }) => lastIndex],
  ['commit_index', 'The last entry that is known to be committed.', ({ commitIndex }) => commitIndex],
  ['applied_index', 'The last entry that the state contains.', ({ applied }) => applied],
  ['alarms', 'The number of alarms that are raised.', ({ alarms }) => alarms.length],
  ['client_connections', 'The number of connected clients.', ({ clients }) => clients],
  ['stored_bytes', 'The size of all keys and values.', ({ storedBytes = 0 }) => storedBytes],
  ['quota_bytes', 'As leader, this replica refuses to store more.', ({ quotaBytes = 0 }) => quotaBytes],
];

const ofPeers: readonly (readonly [string, string, (peer: Peer) => number | boolean | null])[] = [
  ['peer_connected', '1 if this replica has a connection to the peer, else 0.', (peer) => peer.isConnected],
  [
    'peer_lag_entries',
    'Committed entries that the peer has not acknowledged to this leader.',
    (peer) => peer.lag,
  ],
];

/** prom-client gives these gauges the ending that Prometheus keeps for counters. */
const misnamed = ['handles', 'requests', 'resources'].map((kind) => `nodejs_active_${kind}_total`);

export class Metrics {
  readonly #registry = new Registry();
  readonly #gauges = ofReplica.map(([name, help]) => new Gauge(this.#named(name, help)));
  readonly #peerGauges = ofPeers.map(
    ([name, help]) => new Gauge({ ...this.#named(name, help), labelNames: ['peer'] }),
  );
  readonly #leaderChanges = new Counter(
    this.#named('leader_changes_total', 'New leaders that this replica has seen.'),
  );
  readonly #applied = new Counter(this.#named('entries_applied_total', 'Log entries that were applied.'));
  readonly #reads = new Counter(
    this.#named('reads_total', 'Reads that were served, those of health checks included.'),
  );
  readonly #snapshots = new Counter(this.#named('snapshots_total', 'Snapshots that were taken.'));
  readonly #refusals = new Counter({
    ...this.#named('refusals_total', 'Requests that were refused before they reached the log.'),
    labelNames: ['code'],
  });
  readonly #fsyncs = new Histogram({
    ...this.#named('fsync_duration_seconds', 'How long an fsync of the log or of a snapshot took.'),
    buckets: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10],
  });
  /** These events happen for each request, so they are counted in plain numbers until the next scrape. */
  #since = { applied: 0, reads: 0 };

  constructor() {
    collectDefaultMetrics({ register: this.#registry });
    for (const name of misnamed) this.#registry.removeSingleMetric(name);
    const info = this.#named('build_info', 'Always 1. The labels name the release and its level.');
    new Gauge({ ...info, labelNames: ['version', 'level'] }).set(
      { version: packageVersion(), level: ownLevel },
      1,
    );
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  observe(observation: Observation): void {
    if (observation.kind === 'applied') this.#since.applied += 1;
    else if (observation.kind === 'readServed') this.#since.reads += 1;
    else if (observation.kind === 'snapshotTaken') this.#snapshots.inc();
    else if (observation.kind === 'refused')
      this.#refusals.inc({ code: (observation as ObservationOf<'refused'>).code });
  }

  leaderChanged(): void {
    this.#leaderChanges.inc();
  }

  /** The usual disk, with a stopwatch on its fsyncs. */
  disk(folder: string, ended: SyncEnded): HostDisk {
    const fsyncs = this.#fsyncs;
    const running = new Map<number, () => void>();
    class TimedDisk extends FileDisk {
      override fsync(file: FileHandle, token: number): void {
        running.set(token, fsyncs.startTimer());
        super.fsync(file, token);
      }
    }
    return new TimedDisk(folder, (token, error) => {
      running.get(token)?.();
      running.delete(token);
      ended(token, error);
    });
  }

  /** @param status `null` until the replica runs */
  text(status: ReplicaStatus | null): Promise<string> {
    this.#applied.inc(this.#since.applied);
    this.#reads.inc(this.#since.reads);
    this.#since = { applied: 0, reads: 0 };
    if (status !== null)
      ofReplica.forEach(([, , valueOf], i) => this.#gauges[i]!.set(Number(valueOf(status))));
    ofPeers.forEach(([, , valueOf], i) => {
      const gauge = this.#peerGauges[i]!;
      gauge.reset();
      for (const peer of status?.peers ?? []) {
        const value = valueOf(peer);
        if (value !== null) gauge.set({ peer: peer.id }, Number(value));
      }
    });
    return this.#registry.metrics();
  }

  #named(name: string, help: string): { name: string; help: string; registers: Prometheus.Registry[] } {
    return { name: `stormglass_${name}`, help, registers: [this.#registry] };
  }
}
