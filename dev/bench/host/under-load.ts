/** Measures acknowledged writes of simultaneous clients to a running system on a real disk. */
import { figure, repeated, sized } from '../section.ts';
import type { Figure, Measuring, Settings } from '../section.ts';
import type { Throughput } from './load.ts';

/** A system with real disks. */
export interface LoadedSystem {
  /** @param stop ends the measurement early; its figures are then invalid */
  measure(
    clients: number,
    bytes: number,
    forMs: number,
    stop: AbortSignal,
  ): Promise<Throughput & { readonly fsyncsASecond?: number }>;
}

/** @param measured the system; the ids and labels of its figures begin with `id` and `label` */
export async function underLoad(
  measuring: Measuring,
  { id, label, system }: { readonly id: string; readonly label: string; readonly system: LoadedSystem },
  { clients, bytes, seconds }: Settings['load'],
): Promise<Figure[]> {
  const forMs = Math.max(50, sized(measuring, seconds * 1_000));
  const all = await repeated(measuring, label, () => system.measure(clients, bytes, forMs, measuring.stop));
  const fsyncs = all.flatMap(({ fsyncsASecond }) => fsyncsASecond ?? []);
  return [
    figure(id, label, 'committedPerSecond', all, (one) => one.writesASecond),
    figure(`${id}-latency`, label, 'wallMsPerWrite', all, (one) => one.medianMs),
    figure(`${id}-latency-p99`, `${label}, 99 of 100`, 'wallMsPerWrite', all, (one) => one.p99Ms),
    ...(fsyncs.length > 0
      ? [figure(`${id}-fsyncs`, `${label}: leader`, 'fsyncsPerSecond', fsyncs, Number)]
      : []),
  ];
}
