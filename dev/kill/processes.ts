/** Starts, kills, pauses and resumes replica processes on this machine, always by their process id. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { GroupClient } from '../../core/host/index.ts';

/**
 * The disk of the replicas: the real one, one that loses data that was not durable, or one that also ignores
 * fsync.
 */
export type DiskMode = 'real' | 'cut-back' | 'lying';

/** The built files, also if this code runs from source. */
export const built = fileURLToPath(new URL('../../', import.meta.url)).replace(/(dist\/)?$/, 'dist/');

/** A process that still runs after this time was not refused. */
const refusalMs = 15_000;
/** How long each replica leads in `letEachLead`. */
const turnMs = 600;
const backWithinMs = 30_000;

/** One replica of a group, across restarts of its process. */
export class ReplicaProcess {
  readonly id: number;
  readonly address: string;
  readonly peers: readonly string[];
  /** The folder of its data. */
  readonly folder: string;
  readonly #folder: string;
  readonly #disk: DiskMode;
  #built = built;
  #child: ChildProcess | null = null;
  #ended: Promise<void> = Promise.resolve();
  /** Where a founder listens, if a relay stands at its address. No proof of the user's secret passes one. */
  bind: string | undefined;
  /** The file of its state machine, for the next start on the real disk. */
  machine: string | undefined;
  /** Observation files, one for each start. */
  readonly observed: string[] = [];
  /** The latest term and its leader, as reported by the process. */
  leading: { readonly term: number; readonly leader: number } = { term: 0, leader: -1 };
  /** Standard error of its processes. Should be empty. */
  complaints = '';
  /** Number of processes that ended by themselves. */
  endedByThemselves = 0;
  /** For each start, the time in ms until the process knew a leader. */
  readonly backMs: number[] = [];
  /** When the process was started; `null` once it has known a leader. */
  #startedMs: number | null = null;

  /** @param address of a replica that joins the group; one of `peers` for a founder */
  constructor(id: number, address: string, peers: readonly string[], folder: string, disk: DiskMode) {
    this.id = id;
    this.address = address;
    this.peers = peers;
    this.folder = join(folder, `replica-${id}`);
    this.#folder = folder;
    this.#disk = disk;
  }

  /** @param release the folder of an installed package, to run instead of this build */
  start(release?: string): void {
    this.#built = release === undefined ? built : join(release, 'dist');
    const record = join(this.#folder, `observed-${this.id}-${this.observed.length + 1}.jsonl`);
    // Created here, because the process may be killed before it creates the file.
    writeFileSync(record, '');
    this.observed.push(record);
    this.#startedMs = performance.now();
    const child = spawn(process.execPath, this.#words(record, this.peers), {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#child = child;
    child.stdout.setEncoding('utf8').on('data', (text: string) => this.#hear(text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.complaints += text));
    this.#ended = new Promise((resolve) => {
      child.on('close', () => {
        if (this.#child === child) {
          this.#child = null;
          this.endedByThemselves += 1;
        }
        resolve();
      });
    });
  }

  /**
   * Starts a process that should be refused, and kills it if it runs on. Its observations are not checked: an
   * old copy has lost entries by design.
   * @returns its error output
   */
  async startWrongly(peers = this.peers, release?: string): Promise<string> {
    if (release !== undefined) this.#built = join(release, 'dist');
    const words = this.#words(join(this.#folder, 'refused.jsonl'), peers);
    const child = spawn(process.execPath, words, {
      stdio: ['ignore', 'ignore', 'pipe'],
      timeout: refusalMs,
      killSignal: 'SIGKILL',
    });
    let said = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said += text));
    await once(child, 'close');
    return said;
  }

  get isFounder(): boolean {
    return this.peers.includes(this.address);
  }

  /** Whether its process has known a leader since it started. */
  get isBack(): boolean {
    return this.#startedMs === null;
  }

  /** Sends a signal and waits for the end of the process. */
  async kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<void> {
    const child = this.#child;
    this.#child = null;
    child?.kill(signal);
    await this.#ended;
  }

  /** Sends SIGSTOP. After SIGCONT the process does not know that it was stopped. */
  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  /** SIGCONT. */
  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  #words(record: string, addresses: readonly string[]): string[] {
    const { folder } = this;
    const id = String(this.id);
    const peers = addresses.join(',');
    const place = this.isFounder
      ? [
          '--id',
          id,
          '--peers',
          peers,
          ...(this.bind === undefined ? [] : ['--bind', this.bind, '--insecure']),
        ]
      : ['--join', peers, '--listen', this.address];
    if (this.machine !== undefined) place.push('--machine', this.machine);
    return this.#disk === 'real'
      ? [join(this.#built, 'scenarios/cli/main.js'), 'serve', ...place, '--dir', folder, '--observe', record]
      : [join(built, 'dev/kill/replica-process.js'), this.#disk, id, peers, folder, record];
  }

  #hear(text: string): void {
    for (const match of text.matchAll(/\bterm (\d+): replica (\d+) leads$/gm)) {
      this.leading = { term: Number(match[1]), leader: Number(match[2]) };
      if (this.#startedMs !== null) this.backMs.push(performance.now() - this.#startedMs);
      this.#startedMs = null;
    }
  }
}

export async function allBack(replicas: readonly ReplicaProcess[]): Promise<void> {
  const endMs = performance.now() + backWithinMs;
  for (;;) {
    const late = replicas.find(({ isBack }) => !isBack);
    if (late === undefined) return;
    if (performance.now() > endMs) throw new Error(`replica ${late.id} found no leader. ${late.complaints}`);
    await sleep(50);
  }
}

export async function letEachLead(operator: GroupClient, replicas: readonly ReplicaProcess[]): Promise<void> {
  for (const { id } of replicas) {
    // A replica that is still catching up may miss its first transfer.
    await operator.transfer(id).catch(() => operator.transfer(id));
    await sleep(turnMs);
  }
}
