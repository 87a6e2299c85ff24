/**
 * Three replicas and their clients run on four machines, with TLS and host names, through one fault after
 * another. Then the history, the replicas' observations and a watch are checked.
 */
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { systemClock } from '../../core/host/clock.ts';
import { GroupClient } from '../../core/host/index.ts';
import type { Change } from '../../core/host/index.ts';
import type { ObservationOf } from '../../core/observe.ts';
import { readObservations } from '../../scenarios/engine/recording/observation-file.ts';
import type { RecordedObservation } from '../../scenarios/engine/recording/observation-file.ts';
import { check } from '../kill/check-observations.ts';
import { Load } from '../kill/load.ts';
import { faults } from './faults.ts';
import type { Fault, Scene } from './faults.ts';
import { Site } from './namespaces.ts';
import { recoveryOf } from './recovery.ts';
import type { Episode, Progress, Recovery } from './recovery.ts';
import { cli, port, Served, tlsFilesOf } from './served.ts';
import { mistakesOfWatch } from './watch-check.ts';
import type { CompletedCall } from './watch-check.ts';

export interface TrialReport {
  readonly recoveries: readonly Recovery[];
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  readonly changesWatched: number;
  /** Each of these has changed a key, so the watch must have reported at least as many changes. */
  readonly putsAcknowledged: number;
  readonly observations: number;
  /** Violations, mistakes of the watch, and processes that failed, in words. */
  readonly failures: readonly string[];
}

const names = ['db0.test', 'db1.test', 'db2.test'];
const peers = names.map((name) => `${name}:${port}`);
const clients = 4;
/** The time after a fault in which pauses are measured, at least. */
const calmMs = 3_000;
/** If a group has not recovered after this time, it never will. */
const patienceMs = 60_000;
/** An entry is up to date if no other replica has applied it longer ago. */
const upToDateUs = 100_000;

const now = (): number => systemClock.monotonicUs();

/** The trial must run in namespaces of its own. @param folder an empty folder; the caller removes it */
export async function trial(folder: string, rounds: number): Promise<TrialReport> {
  const site = new Site(folder, names);
  execFileSync(process.execPath, [cli, 'certs', '--dir', folder]);
  const replicas = site.servers.map((machine, id) => new Served(id, machine, peers, folder));
  await Promise.all(replicas.map((one) => one.start()));
  const network = { tls: tlsFilesOf(folder, 'client-app') };
  const watcher = new Watcher(new GroupClient({ peers, ...network }));
  const load = new Load({ peers, network, clients, keys: 5, thinkMs: 15, servers: replicas.length });
  const serves = (): Promise<boolean> => {
    const since = now();
    return until(() => Math.min(load.acknowledgedAt.at(-1) ?? 0, watcher.instants.at(-1) ?? 0) > since);
  };
  const episodes: Episode[] = [];
  let isStuck = !(await serves());
  for (const fault of Array.from({ length: rounds }, () => faults).flat()) {
    if (isStuck) break;
    const episode = await inflict(fault, sceneOf(site, replicas));
    await sleep(calmMs);
    isStuck = !(await serves());
    episodes.push({ ...episode, calmAt: now() });
  }
  await load.end();
  await watcher.catchUp();
  await Promise.all(replicas.map((one) => one.kill()));

  const files = replicas.map(({ observed }) => observed);
  const { findings, undecided, observations } = check(files, load.history, replicas.length + clients);
  const calls = callsOf(load.history);
  const progress = progressOf(load.history, watcher.instants, files);
  return {
    recoveries: episodes.map((episode) => recoveryOf(episode, progress)),
    operations: load.counts(),
    changesWatched: watcher.changes.length,
    putsAcknowledged: calls.filter(({ op, outcome }) => op.f === 'put' && outcome === 'ok').length,
    observations,
    failures: [
      ...(isStuck ? [`the group is stuck after: ${episodes.at(-1)?.name ?? 'its start'}`] : []),
      ...[...findings, ...undecided].map(({ property, message }) => `${property}: ${message}`),
      ...[...watcher.errors, ...mistakesOfWatch(watcher.changes, calls)].map((text) => `watch: ${text}`),
      ...replicas.map(({ complaints }) => complaints).filter((text) => text !== ''),
    ],
  };
}

function sceneOf(site: Site, replicas: readonly Served[]): Scene {
  const [newest] = replicas.map(({ leading }) => leading).sort((a, b) => b.term - a.term);
  const leader = replicas[newest!.leader]!;
  return { site, leader, followers: replicas.filter((one) => one !== leader) as [Served, Served] };
}

async function inflict(fault: Fault, scene: Scene): Promise<Omit<Episode, 'calmAt'>> {
  const beganAt = now();
  await fault.begin(scene);
  await sleep(fault.lastsMs);
  for (const machine of scene.site.all) machine.open();
  const startingAt = now();
  await fault.end?.(scene);
  return { name: fault.name, leavesService: fault.leavesService, beganAt, startingAt, endedAt: now() };
}

async function until(holds: () => boolean): Promise<boolean> {
  const end = performance.now() + patienceMs;
  while (!holds() && performance.now() < end) await sleep(10);
  return holds();
}

/** Watches all keys from the first entry on. */
class Watcher {
  readonly changes: Change[] = [];
  readonly instants: number[] = [];
  readonly errors: string[] = [];
  readonly #client: GroupClient;
  #hasCaughtUp = false;

  constructor(client: GroupClient) {
    this.#client = client;
    this.#follow().catch((error: unknown) => this.errors.push(String(error)));
  }

  /** A last write shows when the watch has reported all earlier ones. */
  async catchUp(): Promise<void> {
    await this.#client.execute({ f: 'put', key: 'last', value: 0 });
    await until(() => this.#hasCaughtUp || this.errors.length > 0);
    this.#client.close();
  }

  async #follow(): Promise<void> {
    for await (const change of this.#client.watch({ prefix: '' }, { after: 0 })) {
      if (change.type === 'put' && change.key === 'last') break;
      this.changes.push(change);
      this.instants.push(now());
    }
    this.#hasCaughtUp = true;
  }
}

function callsOf(history: readonly RecordedObservation[]): CompletedCall[] {
  const asked = new Map(ofKind(history, 'invoked').map(({ id, op }) => [id, op]));
  return ofKind(history, 'completed').map((end) => ({ ...end, op: asked.get(end.id) }) as CompletedCall);
}

function progressOf(
  history: readonly RecordedObservation[],
  watch: readonly number[],
  files: readonly (readonly string[])[],
): Progress {
  const answers = ofKind(history, 'completed').filter(({ outcome }) => outcome === 'ok');
  const applied = files.map((starts, id) =>
    ofKind(
      starts.flatMap((file) => readObservations(file, id)),
      'applied',
    ),
  );
  const firstAt = new Map<number, number>();
  for (const { index, at } of applied.flat()) firstAt.set(index, Math.min(at, firstAt.get(index) ?? at));
  const instantsOf = (all: readonly { readonly at: number }[]): number[] => all.map(({ at }) => at);
  return {
    clients: Array.from({ length: clients }, (_, i) =>
      instantsOf(answers.filter(({ process }) => process === i)),
    ),
    watch,
    replicas: applied.map((all) =>
      instantsOf(all.filter(({ index, at }) => at - firstAt.get(index)! < upToDateUs)),
    ),
  };
}

function ofKind<K extends 'invoked' | 'completed' | 'applied'>(
  all: readonly RecordedObservation[],
  kind: K,
): (ObservationOf<K> & { readonly at: number })[] {
  return all
    .filter(({ observation }) => observation.kind === kind)
    .map(({ observation, envelope }) => ({ ...(observation as ObservationOf<K>), at: envelope.at }));
}
