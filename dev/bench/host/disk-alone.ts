/**
 * Measures fsyncs per second of the disk alone: one after the other, on a file that grows by the size of one
 * record each time, like a log.
 */
import { closeSync, fsyncSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { sized } from '../section.ts';
import type { Measure, Measuring } from '../section.ts';

/** Approximate size of a log entry with a value of 100 bytes. */
const RECORD_BYTES = 160;
const WINDOW_MS = 250;

export function diskAlone(measuring: Measuring): Measure {
  const forMs = Math.max(20, sized(measuring, WINDOW_MS));
  return ['disk-alone', 'the disk alone', 'fsyncsPerSecond', () => fsyncsASecond(measuring.folder, forMs)];
}

function fsyncsASecond(folder: string, forMs: number): number {
  const file = openSync(join(folder, 'fsync-alone'), 'w');
  const record = Buffer.alloc(RECORD_BYTES, 7);
  const startedMs = performance.now();
  let count = 0;
  for (; performance.now() - startedMs < forMs; count += 1) {
    writeSync(file, record);
    fsyncSync(file);
  }
  const seconds = (performance.now() - startedMs) / 1_000;
  closeSync(file);
  return count / seconds;
}
