/** Fetches a backup from a group that works. */
import { randomUUID } from 'node:crypto';
import { existsSync, linkSync, renameSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { levels } from '../../level.ts';
import { syncFolder } from '../folder/durable-folder.ts';
import { adviceAfter } from '../folder/disk-advice.ts';
import { HostError, systemCode } from '../host-error.ts';
import { headerIn, isWhole } from './backup-file.ts';
import type { BackupHeader } from './backup-file.ts';
import type { Probe } from './probe.ts';
import { Survey } from './survey.ts';
import type { Member, SurveyOptions } from './survey.ts';

/** Where a backup comes from and goes to. With TLS, it needs an operator's certificate. */
export interface BackupOptions extends SurveyOptions {
  /** The new file. Only its owner may read it. */
  readonly to: string;
  /** Take it from this replica. By default, any member that can serve it is asked. */
  readonly replica?: number;
  /** Gives the backup up. */
  readonly signal?: AbortSignal;
}

/** A backup that is complete and durable. */
export interface BackupResult {
  /** The replica that it came from. */
  readonly replica: number;
  /** The last entry that it holds. */
  readonly index: number;
  readonly bytes: number;
}

/** A replica may wait five seconds for a quorum before it answers. */
const chunkMs = 10_000;
/** An election may be under way, so each replica is asked several times. */
const rounds = 5;
const nextRoundMs = 200;

/**
 * Writes the group's state into one file, which `restoreGroup` reads. It holds every write that was
 * acknowledged before this call, and none that is not committed. The file appears only when it is complete.
 * @throws HostError `BACKUP_FAILED`; other codes if an address or a certificate cannot be used
 */
export async function backUpGroup({ to, replica, signal, ...options }: BackupOptions): Promise<BackupResult> {
  if (existsSync(to)) throw failed(`${to} exists.`, 'Choose another name, or remove that file.');
  const survey = new Survey(options);
  const giveUp = (): void => survey.close();
  signal?.addEventListener('abort', giveUp);
  const aside = `${to}.${randomUUID().slice(0, 8)}.partial`;
  try {
    signal?.throwIfAborted();
    const result = await fetchFromAny(sourcesAmong(await survey.members(), replica), aside);
    name(aside, to);
    return result;
  } catch (error) {
    if (signal?.aborted === true) throw failed('the backup was interrupted.', 'Start it again.');
    if (error instanceof HostError) throw error;
    throw failed(`${to} cannot be written (${systemCode(error)}).`, adviceAfter(error));
  } finally {
    signal?.removeEventListener('abort', giveUp);
    survey.close();
    await rm(aside, { force: true }).catch(() => {});
  }
}

function sourcesAmong(members: readonly Member[], replica: number | undefined): readonly Probe[] {
  const asked = members.filter(({ id }) => replica === undefined || id === replica || id === null);
  if (asked.length === 0)
    throw failed(`the group has no replica ${replica}.`, 'stormglass status shows the ids.');
  const reached = asked.flatMap(({ probe }) => probe ?? []);
  if (reached.length === 0) {
    const problems = asked.map(({ address, problem }) => `${address}: ${problem}`).join('; ');
    throw failed(`no replica could be reached (${problems}).`, 'stormglass status shows the group.');
  }
  const able = reached.filter(({ level }) => level >= levels.fleets);
  if (able.length > 0) return able;
  throw failed(
    'the replicas run an older release, which sends no backups.',
    'Upgrade one of them, or stop one and copy its folder.',
  );
}

async function fetchFromAny(sources: readonly Probe[], path: string): Promise<BackupResult> {
  const problems = new Map<number, string>();
  for (let round = 0; round < rounds && sources.some(({ problem }) => problem === null); round += 1) {
    if (round > 0) await sleep(nextRoundMs);
    for (const source of sources) {
      const file = await open(path, 'w+', 0o600);
      const result = await fetchFrom(source, file).finally(() => file.close());
      if (typeof result !== 'string') return result;
      problems.set(source.id, `replica ${source.id}: ${result}`);
    }
  }
  throw failed(
    `no replica sent a backup (${[...problems.values()].join('; ')}).`,
    'A backup needs a quorum: stormglass status shows the group. Without one, stop a replica and copy its folder.',
  );
}

/** Asks for one chunk at a time, so that neither side holds more. @returns a text if the replica failed */
async function fetchFrom(source: Probe, file: FileHandle): Promise<BackupResult | string> {
  let header: BackupHeader | null = null;
  for (let bytes = 0; ;) {
    const answer = await source.ask({ type: 'backup' }, chunkMs);
    if (answer?.type === 'noBackup' && answer.code === 'NOT_OPERATOR') {
      throw failed(`replica ${source.id} refused: NOT_OPERATOR.`, "Use an operator's certificate.");
    }
    if (answer?.type !== 'chunk') return source.problem ?? 'it has no quorum';
    if (answer.bytes.length === 0) {
      await file.sync();
      if (header === null || !isWhole(file.fd)) return 'the checksum of the file is wrong';
      return { replica: source.id, index: header.index, bytes };
    }
    header ??= headerIn(answer.bytes);
    await file.writeFile(answer.bytes);
    bytes += answer.bytes.length;
  }
}

/** A link replaces no file that has appeared meanwhile. A file system without links gets a rename. */
function name(aside: string, to: string): void {
  try {
    linkSync(aside, to);
  } catch (error) {
    if (systemCode(error) === 'EEXIST') throw failed(`${to} exists.`, 'Choose another name.');
    renameSync(aside, to);
  }
  syncFolder(dirname(to));
}

function failed(what: string, next: string): HostError {
  return new HostError('BACKUP_FAILED', what, next);
}
