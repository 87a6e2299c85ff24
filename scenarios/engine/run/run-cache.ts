/**
 * Keeps the outcomes of baseline runs on disk, so that a second campaign begins with its first seed. A run
 * follows from its plan, the settings of its programs, and the files that they read. An entry is used only
 * if all of these are the same. So a cached and a fresh run give the same plans.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { cacheFolder } from '../../../sim/guest/index.ts';
import { ownWork } from '../../../sim/heartbeat.ts';
import { envFilesRead } from '../../../sim/platform/env-files.ts';
import { realFolder } from '../../../sim/platform/real-paths.ts';
import { isUnchanged, type Read } from '../../../sim/platform/real-reads.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { packageUrl } from '../input/source-place.ts';
import { asideOf, makeFolders, remove } from '../input/whole-file.ts';
import { inputsOf } from './run-inputs.ts';

interface Entry<T> {
  readonly key: string;
  readonly reads: readonly Read[];
  readonly outcome: T;
}

interface Cache {
  readonly folder: string;
  readonly reads: () => readonly Read[];
}

let cache: Cache | null = null;

/**
 * Only a worker of a campaign calls it. Other threads do not know their reads.
 * @param reads all since the thread began, because it reads a program's file only once
 */
export function startCachingRuns(reads: Cache['reads'], folder = cacheFolder(realFolder())): void {
  cache = folder === null ? null : { folder, reads };
}

export function stopCachingRuns(): void {
  cache = null;
}

/**
 * @param kind a scenario has one entry of each kind
 * @param run makes the run of this plan, without the scenario's properties, and returns plain data
 */
export function cachedRun<T>(scenario: Scenario, kind: string, plan: ScenarioPlan, run: () => T): T {
  const inputs = cache && inputsOf(scenario, plan);
  if (cache === null || inputs === null) return run();
  const { folder, reads } = cache;
  const name = `run-${digest([realFolder(), scenario.name, kind])}`;
  const key = digest([inputs, process.version, buildOf()]);
  const known = ownWork(() => read<T>(join(folder, name), key));
  if (known !== null) return known.outcome;
  const outcome = run();
  // The secrets of an env file must not reach the disk.
  if (envFilesRead.all.size === 0) ownWork(() => write(folder, name, { key, reads: reads(), outcome }));
  return outcome;
}

function read<T>(file: string, key: string): Entry<T> | null {
  try {
    const entry = deserialize(gunzipSync(readFileSync(file))) as Entry<T>;
    return entry.key === key && entry.reads.every(isUnchanged) ? entry : null;
  } catch {
    // The file is missing, or gzip's checksum shows damage.
    return null;
  }
}

function write(folder: string, name: string, entry: Entry<unknown>): void {
  // Programs read data files at each boot. So the run may have seen a later version than the first read.
  if (!entry.reads.every(isUnchanged)) return;
  const aside = asideOf(join(folder, name));
  try {
    makeFolders(folder);
    writeFileSync(aside, gzipSync(serialize(entry), { level: 1 }), { mode: 0o600 });
    renameSync(aside, join(folder, name));
  } catch {
    // The folder is not writable, or a program has noted a function.
    remove(aside);
  }
}

/** The name of each chunk has the hash of its code. */
function buildOf(): readonly string[] {
  return readdirSync(new URL('dist/chunks', packageUrl)).sort();
}

function digest(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 32);
}
