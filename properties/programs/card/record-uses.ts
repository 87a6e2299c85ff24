/**
 * Tells listeners which call of a user's lock has done what to which *record*. A record is whatever the
 * library stores the lock in: a key, a file or an SQL table. Simulated servers and file systems report their
 * work in different forms, and this file turns all of them into `RecordUse`s.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { hasChangedData } from '../data-change.ts';
import type { Handlers } from '../../property.ts';
import { isInside, type Call } from './calls.ts';
import { fileLabel, learntStepKey, requestLabel, type CallPhase } from './step-keys.ts';

/** A request or a system call of the library. */
export interface Command {
  readonly call: Call;
  /** `DEL` */
  readonly name: string;
  /** The same for the same command, whatever its values are. */
  readonly label: string;
  /** The key that names this step of the library in every run: its phase and its label (`stepKey`). */
  readonly step: string;
  /**
   * The phase of its call when it arrived. It can differ from that in `step`: a renewal that arrives after
   * the work is in the phase `releasing`, but keeps the step of a renewal.
   */
  readonly phase: CallPhase;
  readonly atUs: number;
}

/**
 * A value such as a set has several writers, and a command `adds` a part to it, or `takes` one away. A
 * command that `renews` a record changes only its expiry. One that `finds` or `misses` it changes nothing.
 */
export type Change = 'creates' | 'adds' | 'takes' | 'overwrote' | 'deleted' | 'renews' | 'finds' | 'misses';

export interface RecordUse {
  /** The host that has the record. */
  readonly server: number;
  /** SQL does not tell which rows it has changed, so the record of a statement is its whole `table`. */
  readonly kind: 'key' | 'file' | 'table';
  readonly name: string;
  readonly change: Change;
  readonly command: Command;
}

/** Tells a record from all others. */
export function recordId({ server, kind, name }: RecordUse): string {
  return `${server} ${kind} ${name}`;
}

export interface RecordListener {
  used(use: RecordUse): void;
  /** A command has arrived, other than one that a driver sends for itself. */
  sent?(command: Command): void;
  /** A statement has run. `isOpen`: its transaction goes on. */
  ran?(session: string, command: Command | undefined, isOpen: boolean): void;
}

const REMOVING = new Set(['unlink', 'rmdir', 'rm', 'rename']);
const LINKING = new Set(['link', 'symlink', 'copyfile']);

/**
 * @param calls by their ids, in the order in which they began
 * @param learnt the keys of the library's steps
 */
export function recordUses(
  calls: ReadonlyMap<number, Call>,
  learnt: readonly string[],
  listeners: readonly RecordListener[],
): Handlers {
  const namedBy = (cause: string): Call | undefined => {
    const typed = causeWithId(cause);
    return typed.kind === 'call' ? calls.get(typed.id) : undefined;
  };
  const commandOf = (call: Call, name: string, label: string, atUs: number): Command => {
    const phase = phaseOf(call);
    return { call, name, label, step: learntStepKey(phase, label, learnt), phase, atUs };
  };
  const used = (use: RecordUse): void => listeners.forEach((one) => one.used(use));
  const sent = (command: Command): void => listeners.forEach((one) => one.sent?.(command));
  /**
   * By server: its latest request. A server reports each use of data right after the request that made it.
   */
  const latest = new Map<number, { request: string; command: Command; sets: boolean }>();
  /** By request: the statements that have not ended. Others may run meanwhile. */
  const statements = new Map<string, Command>();
  return {
    requestTaken({ request, cause, from, facts }, { node: server, at }) {
      const call = namedBy(cause) ?? [...calls.values()].findLast(({ host }) => host === from);
      if (call === undefined || facts === undefined) return;
      const command = commandOf(call, facts.name, requestLabel(facts), at);
      latest.set(server, { request, command, sets: facts.action === 'sets' });
      if (facts.routine !== undefined) return;
      sent(command);
      if (facts.syntax !== 'sql' || facts.isControl === true) return;
      statements.set(request, command);
      for (const { name } of facts.touches ?? [])
        used({ server, kind: 'table', name, change: 'finds', command });
    },
    dataUsed(use, { node: server }) {
      const taken = latest.get(server);
      if (taken?.request !== use.request) return;
      const change = changeOf(use, taken.sets);
      used({ server, kind: 'key', name: use.key, change, command: taken.command });
    },
    statementRan({ request, session, inTransaction, facts }, { node: server }) {
      const command = statements.get(request);
      statements.delete(request);
      for (const one of listeners) one.ran?.(`${server} ${session}`, command, inTransaction);
      if (command === undefined) return;
      for (const { kind, target: name, hasChanged } of facts?.writes ?? []) {
        const change = kind === 'removal' ? 'deleted' : 'overwrote';
        if (hasChanged) used({ server, kind: 'table', name, change, command });
      }
    },
    fileCalled(called, { node: server, at }) {
      const call = namedBy(called.cause);
      if (call === undefined) return;
      const command = commandOf(call, called.call, fileLabel(called.call, called.path), at);
      sent(command);
      for (const [name, change] of fileChangesOf(called))
        used({ server, kind: 'file', name, change, command });
    },
  };
}

function phaseOf({ hold }: Call): CallPhase {
  if (hold === null) return 'asking';
  return isInside(hold) ? 'inside' : 'releasing';
}

/** @param sets whether the command puts a new value in place of the old one */
function changeOf(use: ObservationOf<'dataUsed'>, sets: boolean): Change {
  const { before, after, how } = use;
  if (!hasChangedData(use)) {
    if (after === null) return 'misses';
    return use.hasNewExpiry === true ? 'renews' : 'finds';
  }
  if (before === null) return 'creates';
  if (after === null) return 'deleted';
  if (how === 'replaced' || sets) return 'overwrote';
  // Observations truncate long values, so a value that has grown may seem to have the same length.
  return after.length < before.length ? 'takes' : 'adds';
}

function fileChangesOf(called: ObservationOf<'fileCalled'>): readonly (readonly [path: string, Change])[] {
  const { call, path, dest, mayCreate, truncates, error } = called;
  if (error === 'EEXIST') return [[dest ?? path, 'finds']];
  if (error !== '') return error === 'ENOENT' ? [[path, 'misses']] : [];
  if (call === 'rename' && dest !== undefined)
    return [
      [path, 'deleted'],
      [dest, 'overwrote'],
    ];
  if (REMOVING.has(call)) return [[path, 'deleted']];
  if (LINKING.has(call)) return [[dest ?? path, 'creates']];
  if (truncates === true) return [[path, 'overwrote']];
  if (mayCreate === true || call === 'mkdir') return [[path, 'creates']];
  return [[path, call.includes('utime') ? 'renews' : 'finds']];
}
