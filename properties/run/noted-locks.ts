/** The locks of a recorded run of programs, as their holders noted them. */
import type { NoteNamed } from '../../core/observe-notes.ts';
import { processName, type OfSubprocess } from '../../core/text/subprocess.ts';
import { Entries, isSameUser, releasedBy, type LockUser } from '../data/lock-releases.ts';
import { hostName } from './hosts.ts';
import type { Holding, LockHistory } from './lock-history.ts';
import { subprocessIn } from './processes.ts';
import { endsPrograms, protocolNoteIn, recorderIn } from './protocol-notes.ts';
import { behindEnd, type RunRecord } from './run-record.ts';

/** A holding ends with its lease. Its holder may go on until `believedUntilUs`. Token 0 means none. */
type NotedHolding = { -readonly [K in keyof Holding]: Holding[K] } & {
  believedUntilUs: number;
  deadlineUs: number | null;
};

interface Open {
  readonly grant: LockUser;
  readonly holding: NotedHolding;
  readonly entries: Entries;
}

export interface NotedLock extends LockHistory {
  readonly holdings: NotedHolding[];
  readonly leases: LockHistory['leases'][number][];
}

export function notedLocks(record: RunRecord): NotedLock[] {
  const locks = new Map<string, NotedLock>();
  const endUs = behindEnd(record);
  const open = new Set<Open>();
  const close = (one: Open, atUs: number, reason: string): void => {
    const { holding } = one;
    open.delete(one);
    holding.believedUntilUs = atUs;
    if (atUs < holding.toUs) Object.assign(holding, { toUs: atUs, reason });
  };
  const acquire = (
    note: NoteNamed<'lock.acquired'> & LockUser & OfSubprocess,
    host: number,
    atUs: number,
  ): void => {
    const name = note.lock;
    const { holdings, leases } = locks.getOrInsertComputed(name, () => ({
      name,
      group: 0,
      holdings: [],
      queue: [],
      leases: [],
    }));
    const token = Number(note.token);
    const leftUs = (note.ttlUs ?? Infinity) - (note.waitedUs ?? 0);
    const toUs = Math.min(endUs, atUs + Math.max(0, leftUs));
    const lease = {
      toUs,
      reason: toUs < endUs ? 'expired' : null,
      deadlineUs: leftUs < Infinity ? atUs + leftUs : null,
    };
    if (leftUs < Infinity) leases.push({ atUs, token, ttlUs: leftUs });
    const earlier = [...open].find(({ grant }) => isSameUser(grant, note));
    earlier?.entries.enter(note);
    if (earlier?.holding.token === token && atUs <= earlier.holding.toUs) {
      Object.assign(earlier.holding, lease);
      return;
    }
    if (earlier !== undefined) close(earlier, atUs, 'released');
    const holder = note.holder ?? processName(hostName(host, record), note.subprocess);
    const holding = {
      ...lease,
      token,
      nth: holdings.length,
      session: 0,
      holder,
      host,
      fromUs: atUs,
      believedUntilUs: endUs,
    };
    holdings.push(holding);
    open.add({ grant: note, holding, entries: earlier?.entries ?? new Entries() });
  };
  for (const { step, observation } of record.observations) {
    const host = record.steps.host[step]!;
    const atUs = record.steps.at[step]!;
    if (endsPrograms(observation))
      for (const one of open) if (one.holding.host === host) close(one, atUs, 'session-ended');
    if (observation.kind === 'recorderEnded')
      for (const one of open)
        if (one.grant.process === recorderIn(observation, host)) close(one, atUs, 'session-ended');
    const note = protocolNoteIn(observation);
    if (note === undefined || !('holder' in note)) continue;
    const process = recorderIn(observation, host);
    if (note.name === 'lock.acquired')
      acquire({ ...note, process, subprocess: subprocessIn(observation) }, host, atUs);
    else
      for (const one of releasedBy({ ...note, process }, open)) {
        const isOutermost = one.entries.leave(note);
        if (isOutermost) close(one, atUs, 'released');
      }
  }
  return [...locks.values()];
}
