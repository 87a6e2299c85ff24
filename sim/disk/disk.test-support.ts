/** Drives a disk step by step in tests. */
import type { Disk } from '../../core/ports.ts';
import { SimDisk } from './disk.ts';
import type { DiskPlan } from '../plan.ts';
import { streamOf } from '../random/random.ts';

/** A disk with its world: a clock, and the fsyncs that are due. */
export class Bench {
  nowUs = 0;
  readonly due: { request: number; doneAtUs: number; path: string; length: number }[] = [];
  readonly moved: { request: number; doneAtUs: number }[] = [];
  readonly refused: string[] = [];
  readonly disk: SimDisk;
  port: Required<Disk>;

  constructor(seed = 1, rotsAtOnce: string | null = null, leavesHoles = true, plan: Partial<DiskPlan> = {}) {
    const spec = { minUs: 100, maxUs: 1_000, tailPpm: 0, tailMaxUs: 0 };
    this.disk = new SimDisk(
      spec,
      streamOf(seed, '0/disk/0'),
      streamOf(seed, '0/disk/0/tear'),
      {
        nowUs: () => this.nowUs,
        fsyncStarted: (request, doneAtUs, path, length) => this.due.push({ request, doneAtUs, path, length }),
        fsyncMoved: (request, doneAtUs) => this.moved.push({ request, doneAtUs }),
        refused: (path) => this.refused.push(path),
      },
      rotsAtOnce,
      leavesHoles,
      plan,
    );
    this.port = this.disk.mount() as Required<Disk>;
  }

  /** A file with a durable name and durable bytes. */
  durableFile(path: string, bytes: Uint8Array): number {
    const file = this.port.create(path);
    this.port.append(file, bytes, bytes.length);
    this.port.fsync(file, 1);
    this.port.fsyncFolder('', 2);
    this.completeAll();
    return file;
  }

  completeAll(): void {
    for (const { request } of this.due.splice(0)) this.disk.complete(request);
  }

  restart(power: boolean): void {
    this.disk.crash(power);
    this.port = this.disk.mount() as Required<Disk>;
  }

  contents(path: string): number[] {
    const file = this.port.open(path);
    return [...this.port.read(file, 0, this.port.size(file))];
  }
}

export function counting(length: number, from = 1): Uint8Array {
  return Uint8Array.from({ length }, (_, i) => ((from + i) % 255) + 1);
}
