/**
 * Rehearses a recovery without a crash. A real crash seldom hits the moment at which the files change their
 * shape, and a rehearsal can be made at any moment. It changes nothing in the world.
 */
import { broken } from '../../core/invariants.ts';
import type { KnownObservation } from '../../core/observe.ts';
import type { Ports, Process } from '../../core/ports.ts';
import { Replica } from '../../core/replica/replica.ts';
import type { SimDisk } from '../../sim/disk/disk.ts';
import type { Stream } from '../../sim/random/random.ts';
import { textOf } from '../../sim/steps.ts';

export interface Stage extends Pick<Ports, 'node' | 'boot' | 'servers'> {
  readonly disk: SimDisk;
  /** Decides what the power cut leaves. */
  readonly random: Stream;
  /** Starts the process of the host, as after any crash. */
  readonly start: (ports: Ports) => Process;
}

/** A start takes a few fsyncs, and with a journal one more for each group. */
const INPUTS_MAX = 100_000;

const nothing = (): void => {};

/** @throws BrokenInvariant if the replica would not come back with all that it has promised */
export function rehearseRecovery(live: Replica, stage: Stage): void {
  const recovered = recover(stage);
  recovered.checkInvariants();
  live.checkRecovered(recovered);
}

/** Runs the process until its replica is ready. Its fsyncs end at once, and it hears no other host. */
function recover({ node, boot, servers, disk, random, start }: Stage): Replica {
  const fsyncs: number[] = [];
  const timers = new Map<number, number>();
  let nowUs = 0;
  const left = disk.afterPowerCut(random, {
    nowUs: () => 0,
    fsyncStarted: (request) => fsyncs.push(request),
    fsyncMoved: nothing,
    refused: nothing,
  });
  let recovered: Replica | undefined;
  let failure = 'it never gets ready';
  try {
    const process = start({
      node,
      group: 0,
      boot: boot + 1,
      servers,
      random,
      clock: { monotonicUs: () => nowUs, wallUs: () => nowUs },
      timers: { set: (key, atUs) => timers.set(key, atUs), cancel: (key) => timers.delete(key) },
      transport: { send: nothing },
      disk: left.mount(),
      emit(observation) {
        const o = observation as KnownObservation;
        if (o.kind === 'stopped') failure = o.message;
      },
      inspect(part) {
        if (part instanceof Replica) recovered = part;
      },
    });
    process.start?.();
    for (let inputs = 0; recovered === undefined && inputs < INPUTS_MAX; inputs += 1) {
      const done = left.complete(fsyncs.shift() ?? 0);
      const [timer] = [...timers].sort(([, a], [, b]) => a - b);
      if (done !== null) process.synced?.(done.token, null);
      else if (timer !== undefined) {
        timers.delete(timer[0]);
        nowUs = Math.max(nowUs, timer[1]);
        process.wake(timer[0]);
      } else break;
    }
  } catch (error) {
    failure = textOf(error);
  }
  if (recovered === undefined) throw broken('a replica starts again after a power cut', { failure });
  return recovered;
}
