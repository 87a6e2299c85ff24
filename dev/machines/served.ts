/** A replica that `stormglass serve` runs on a machine of its own, with TLS. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TlsFiles } from '../../core/host/index.ts';
import type { Machine } from './namespaces.ts';

/** The built command, also if this code runs from source. */
export const cli = fileURLToPath(new URL('../../', import.meta.url)).replace(
  /(dist\/)?$/,
  'dist/scenarios/cli/main.js',
);
export const port = 7000;

/** The files that `stormglass certs` has made in a folder. */
export function tlsFilesOf(folder: string, holder: string): TlsFiles {
  const [ca, cert, key] = ['ca.pem', `${holder}.pem`, `${holder}.key`].map((name) => join(folder, name));
  return { ca: ca!, cert: cert!, key: key! };
}

export function tlsFlagsOf(folder: string, holder: string): readonly string[] {
  const { ca, cert, key } = tlsFilesOf(folder, holder);
  return ['--ca', ca, '--cert', cert, '--key', key];
}

export class Served {
  readonly id: number;
  readonly machine: Machine;
  /** Observation files, one for each start. */
  readonly observed: string[] = [];
  /** The latest term and its leader, as its log says. */
  leading = { term: 0, leader: -1 };
  /** Standard error of its processes, and their ends that nobody asked for. */
  complaints = '';
  readonly #folder: string;
  readonly #peers: readonly string[];
  #child: ChildProcess | null = null;

  constructor(id: number, machine: Machine, peers: readonly string[], folder: string) {
    this.id = id;
    this.machine = machine;
    this.#peers = peers;
    this.#folder = folder;
  }

  /** Resolves when it listens, or has ended. */
  start(): Promise<void> {
    const { id } = this;
    const record = join(this.#folder, `observed-${id}-${this.observed.length + 1}.jsonl`);
    writeFileSync(record, '');
    this.observed.push(record);
    const [program, ...words] = [
      ...[...this.machine.enter, process.execPath, cli, 'serve', '--id', String(id)],
      ...[
        '--peers',
        this.#peers.join(','),
        '--bind',
        `[::]:${port}`,
        ...tlsFlagsOf(this.#folder, `replica-${id}`),
      ],
      ...['--dir', join(this.#folder, `data-${id}`), '--observe', record],
    ];
    const child = spawn(program!, words, { stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.complaints += text));
    return new Promise((resolve) => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        if (text.includes('listens on')) resolve();
        for (const [, term, leader] of text.matchAll(/term (\d+): replica (\d+) leads/g)) {
          this.leading = { term: Number(term), leader: Number(leader) };
        }
      });
      child.on('close', (code) => {
        resolve();
        if (this.#child !== child) return;
        this.#child = null;
        this.complaints += `replica ${id} ended with code ${code}\n`;
      });
    });
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (child?.kill('SIGKILL') === true) await once(child, 'close');
  }
}
