/**
 * The commands of the replicated machine, and their bytes in the log.
 *
 * | command | from | meaning |
 * |---|---|---|
 * | `open` | client | open a session; its id is the log index of this entry |
 * | `request` | client | carry out one operation once; it carries what the client has acknowledged |
 * | `keepAlive` | client | renew the session; has no number |
 * | `expire` | leader | end sessions, leases, waits and generations of barriers, each only if its version is still current |
 * | `raiseTokens` | restore | make all later fencing tokens greater by an amount |
 * | `useMachine` | leader | run this version of a user's machine from here on |
 * | `logOutcomes` | leader | from here on only the leader runs that machine's commands, and these prefixes are the machine's |
 *
 * No deadline is a point in time: every replica counts a time to live from when it applies the entry.
 */
import { BytePool } from '../byte-pool.ts';
import { ByteReader, ByteWriter } from '../bytes.ts';
import { levels } from '../level.ts';
import { noRanges, rangesAreOrdered } from './acknowledged.ts';
import type { DeadlineKind, DueDeadline } from './contract.ts';
import { mixInteger, mixWord } from './digest.ts';
import { isCount, isId } from './operation-table.ts';
import {
  describeOperation,
  isOperation,
  malformed,
  mixOperation,
  readOperation,
  writeOperation,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { mixPlain, readPlain, readText, writePlain, writeText } from './plain-data.ts';

/** Opens a session. */
export interface OpenCommand {
  readonly kind: 'open';
  /** The client's host, and a number by which it recognises the response. */
  readonly client: number;
  readonly nonce: number;
  readonly ttlUs: number;
}

/** One operation of a session, applied once however often it is in the log. */
export interface RequestCommand {
  readonly kind: 'request';
  readonly session: number;
  /** From 1, one for each operation. All attempts carry the same command. */
  readonly number: number;
  /** The client has acknowledged all numbers up to here, and those in `ranges` (acknowledged.ts). */
  readonly floor: number;
  readonly ranges: readonly number[];
  readonly op: Operation;
  /**
   * The request goes beyond the session's window, because requests that wait have filled it. Its `ranges`
   * then have only what the group may not have heard yet, for each wait would split a complete list.
   */
  readonly isBeyondWindow?: true;
}

/** Renews a session. */
export interface KeepAliveCommand {
  readonly kind: 'keepAlive';
  readonly session: number;
}

/** Ends what is due, each only if its version is still current. */
export interface ExpireCommand {
  readonly kind: 'expire';
  readonly due: readonly DueDeadline[];
}

/** A restored group must give out greater tokens than the old one did after the backup. */
export interface RaiseTokensCommand {
  readonly kind: 'raiseTokens';
  readonly by: number;
}

/** Names the user's machine that the following commands call. */
export interface UseMachineCommand {
  readonly kind: 'useMachine';
  readonly name: string;
  readonly version: number;
  readonly fingerprint: string;
  /** It may replace a lower version. Otherwise it counts only in a group that has no machine yet. */
  readonly isUpgrade: boolean;
}

/** Each leader with a user's machine logs this before the first outcome of its term. */
export interface LogOutcomesCommand {
  readonly kind: 'logOutcomes';
  readonly prefixes: readonly string[];
}

/** A command in an entry of the log. */
export type Command =
  | OpenCommand
  | RequestCommand
  | KeepAliveCommand
  | ExpireCommand
  | RaiseTokensCommand
  | UseMachineCommand
  | LogOutcomesCommand;

const kindTag = {
  malformed: 0,
  open: 1,
  request: 2,
  keepAlive: 3,
  expire: 4,
  raiseTokens: 5,
  requestBeyondWindow: 6,
  useMachine: 7,
  logOutcomes: 8,
} as const;
const tagOfRequest = ({ isBeyondWindow }: RequestCommand): number =>
  isBeyondWindow === true ? kindTag.requestBeyondWindow : kindTag.request;
const dueTag = { session: 1, lease: 2, wait: 3, barrier: 4 } as const satisfies {
  [K in DeadlineKind]: number;
};
const dueKinds = ['session', 'lease', 'wait', 'barrier'] as const;

/**
 * Whether a value is a command in every field. `apply` checks the limits. A leader may propose whatever a
 * client sent; anything but a command is logged as *malformed*, and every replica answers BAD_COMMAND.
 */
export function isCommand(value: unknown): value is Command {
  if (typeof value !== 'object' || value === null) return false;
  const command = value as Command;
  switch (command.kind) {
    case 'request':
      return (
        isId(command.session) &&
        isId(command.number) &&
        isCount(command.floor) &&
        Array.isArray(command.ranges) &&
        rangesAreOrdered(command.floor, command.ranges) &&
        isOperation(command.op)
      );
    case 'open':
      return isCount(command.client) && isCount(command.nonce) && isCount(command.ttlUs);
    case 'keepAlive':
      return isId(command.session);
    case 'expire':
      return Array.isArray(command.due) && command.due.every(isDue);
    case 'raiseTokens':
      return isCount(command.by);
    case 'useMachine':
      return (
        typeof command.name === 'string' &&
        isCount(command.version) &&
        typeof command.fingerprint === 'string'
      );
    case 'logOutcomes':
      return Array.isArray(command.prefixes);
    default:
      return false;
  }
}

function isDue(value: unknown): value is DueDeadline {
  if (typeof value !== 'object' || value === null) return false;
  const due = value as DueDeadline;
  const hasId = due.kind === 'session' || due.kind === 'wait' ? isId(due.id) : typeof due.id === 'string';
  return Object.hasOwn(dueTag, due.kind) && hasId && isId(due.version);
}

/** The lowest level (core/level.ts) of a replica that can decode this command. */
export function levelOfCommand(decoded: unknown): number {
  const command = decoded as DecodedCommand | null;
  const f = command?.kind === 'request' ? command.op?.f : command?.kind;
  if (f === 'outcome' || f === 'logOutcomes' || f === 'forceWrite') return levels.outcomes;
  if (f === 'command' || f === 'upgradeMachine' || f === 'useMachine') return levels.userMachines;
  if (command?.kind === 'request' && command.isBeyondWindow === true) return levels.agents;
  if (f === 'takeOver' || f === 'withdraw') return levels.agents;
  return f === 'putEphemeral' || f === 'setLimits' || f === 'raiseTokens' ? levels.fleets : levels.first;
}

/** Kept between calls: one command is encoded at a time. */
const scratch = new ByteWriter(512);
const pool = new BytePool();

/** The bytes of a command in the log: equal for equal commands. Never throws. */
export function encodeCommand(command: unknown): Uint8Array {
  scratch.reset();
  writeCommand(scratch, command);
  return pool.copyOf(scratch);
}

export function writeCommand(writer: ByteWriter, command: unknown): void {
  if (!isCommand(command)) return writer.u8(kindTag.malformed);
  switch (command.kind) {
    case 'open':
      writer.u8(kindTag.open);
      writer.u53(command.client);
      writer.u53(command.nonce);
      writer.u53(command.ttlUs);
      return;
    case 'request':
      writer.u8(tagOfRequest(command));
      writer.u53(command.session);
      writer.u53(command.number);
      writer.u53(command.floor);
      writer.u32(command.ranges.length);
      // Most commands share one frozen empty list, and V8 does not inline the iterator of a frozen list.
      if (command.ranges.length > 0) for (const bound of command.ranges) writer.u53(bound);
      writeOperation(writer, command.op);
      return;
    case 'keepAlive':
      writer.u8(kindTag.keepAlive);
      writer.u53(command.session);
      return;
    case 'raiseTokens':
      writer.u8(kindTag.raiseTokens);
      writer.u53(command.by);
      return;
    case 'useMachine':
      writer.u8(kindTag.useMachine);
      writeText(writer, command.name);
      writer.u53(command.version);
      writeText(writer, command.fingerprint);
      writer.flag(command.isUpgrade);
      return;
    case 'logOutcomes':
      writer.u8(kindTag.logOutcomes);
      writePlain(writer, command.prefixes);
      return;
    case 'expire':
      writer.u8(kindTag.expire);
      writer.u32(command.due.length);
      for (const due of command.due) {
        writer.u8(dueTag[due.kind]);
        writePlain(writer, due.id);
        writer.u53(due.version);
      }
  }
}

/** A command, or *malformed*. */
export type DecodedCommand = Command | typeof malformed;

/**
 * The command in an entry's bytes. It is checked here once, and not again by each replica that applies it.
 * @throws RangeError if there is none
 */
export function decodeCommand(body: Uint8Array): DecodedCommand {
  return readCommand(new ByteReader(body));
}

/**
 * Reads what `writeCommand` wrote. The layout guarantees counts, texts and operations, so only ids and ranges
 * must be checked; if they are wrong, the command is *malformed*. @throws RangeError for anything else
 */
export function readCommand(reader: ByteReader): DecodedCommand {
  const kind = reader.u8();
  switch (kind) {
    case kindTag.malformed:
      return malformed;
    case kindTag.open:
      return { kind: 'open', client: reader.u53(), nonce: reader.u53(), ttlUs: reader.u53() };
    case kindTag.request:
      return readRequest(reader);
    case kindTag.requestBeyondWindow: {
      const request = readRequest(reader);
      return request.kind === 'request' ? { ...request, isBeyondWindow: true } : request;
    }
    case kindTag.keepAlive: {
      const session = reader.u53();
      return session > 0 ? { kind: 'keepAlive', session } : malformed;
    }
    case kindTag.raiseTokens:
      return { kind: 'raiseTokens', by: reader.u53() };
    case kindTag.useMachine:
      return {
        kind: 'useMachine',
        name: readText(reader),
        version: reader.u53(),
        fingerprint: readText(reader),
        isUpgrade: reader.flag(),
      };
    case kindTag.logOutcomes:
      return { kind: 'logOutcomes', prefixes: readPlain(reader) as readonly string[] };
    case kindTag.expire: {
      const due: DueDeadline[] = [];
      for (let left = reader.u32(); left > 0; left -= 1) {
        const kind = dueKinds[reader.u8() - 1];
        const one = { kind, id: readPlain(reader), version: reader.u53() };
        if (!isDue(one)) throw new RangeError('no such deadline');
        due.push(one);
      }
      return { kind: 'expire', due };
    }
    default:
      throw new RangeError(`no such kind of command: ${kind}`);
  }
}

function readRequest(reader: ByteReader): DecodedCommand {
  const session = reader.u53();
  const number = reader.u53();
  const floor = reader.u53();
  const ranges = readRanges(reader);
  const op = readOperation(reader);
  return session > 0 && number > 0 && rangesAreOrdered(floor, ranges)
    ? { kind: 'request', session, number, floor, ranges, op }
    : malformed;
}

function readRanges(reader: ByteReader): readonly number[] {
  const bounds = reader.u32();
  if (bounds === 0) return noRanges;
  const ranges: number[] = [];
  for (let left = bounds; left > 0; left -= 1) ranges.push(reader.u53());
  return ranges;
}

export function mixCommand(hash: number, command: unknown): number {
  if (!isCommand(command)) return mixWord(hash, kindTag.malformed);
  switch (command.kind) {
    case 'open': {
      const h = mixInteger(mixWord(hash, kindTag.open), command.client);
      return mixInteger(mixInteger(h, command.nonce), command.ttlUs);
    }
    case 'request': {
      let h = mixWord(hash, tagOfRequest(command));
      h = mixInteger(mixInteger(mixInteger(h, command.session), command.number), command.floor);
      for (let i = 0; i < command.ranges.length; i += 1) h = mixInteger(h, command.ranges[i] as number);
      return mixOperation(h, command.op);
    }
    case 'keepAlive':
      return mixInteger(mixWord(hash, kindTag.keepAlive), command.session);
    case 'raiseTokens':
      return mixInteger(mixWord(hash, kindTag.raiseTokens), command.by);
    case 'useMachine':
      return mixPlain(mixWord(hash, kindTag.useMachine), [
        command.name,
        command.version,
        command.fingerprint,
        command.isUpgrade,
      ]);
    case 'logOutcomes':
      return mixPlain(mixWord(hash, kindTag.logOutcomes), command.prefixes);
    case 'expire': {
      let h = mixWord(hash, kindTag.expire);
      for (const due of command.due) {
        h = mixInteger(mixPlain(mixWord(h, dueTag[due.kind]), due.id), due.version);
      }
      return h;
    }
  }
}

/** A short text for people: `put k7 = 41 (4711#3)`. */
export function describeCommand(command: unknown): string {
  if (!isCommand(command)) return 'malformed command';
  switch (command.kind) {
    case 'open':
      return `open session for client ${command.client}`;
    case 'request':
      return `${describeOperation(command.op)} (${command.session}#${command.number})`;
    case 'keepAlive':
      return `keepAlive session ${command.session}`;
    case 'raiseTokens':
      return `raise tokens by ${command.by}`;
    case 'useMachine':
      return `use version ${command.version} of ${command.name}`;
    case 'logOutcomes':
      return 'log the outcomes of commands';
    case 'expire':
      return `expire ${command.due.map((due) => `${due.kind} ${due.id}@${due.version}`).join(', ')}`;
  }
}
