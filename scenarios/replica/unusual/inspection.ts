/**
 * Reads a running replica in the ways that real hosts, `replay` and `explore` do: its status, a backup, and
 * its state and messages in words. It emits what it has read, and `inspection-exact` checks that.
 */
import { crc32c, putU32 } from '../../../core/bytes.ts';
import { replicaCodec } from '../../../core/codec.ts';
import type { Effects, Machine } from '../../../core/machine/contract.ts';
import { Deadlines } from '../../../core/machine/deadlines.ts';
import { createMachine } from '../../../core/machine/machine.ts';
import { machineRules } from '../../../core/machine/rules.ts';
import { maySend } from '../../../core/message-table.ts';
import type { DiskError, Ports, Process } from '../../../core/ports.ts';
import type { ReplicaOptions } from '../../../core/replica/options.ts';
import { Replica } from '../../../core/replica/replica.ts';
import type {
  BackupRead,
  MessageRead,
  StatusRead,
  TextRead,
} from '../../../properties/raft/inspection-exact.ts';
import type { ReplicaParts } from '../replica-system.ts';

/** Of each kind of message, a boot inspects the first ones, and later one in so many. */
const inspectedAtFirst = 2;
const inspectedOneIn = 48;
/** A backup costs as much as many inspections. */
const inspectionsPerBackup = 24;

const noEffects: Effects = { arm() {}, disarm() {}, answer() {}, observe() {} };

/** Texts are long, so an observation has only what shows that a field was not put into words. */
export function textRead(of: string, described: unknown): TextRead {
  const text = JSON.stringify(described);
  const at = text.search(/undefined|NaN|\[object/);
  return { kind: 'textRead', of, flaw: at < 0 ? '' : text.slice(Math.max(0, at - 30), at + 30) };
}

/** A replica takes no slices of a machine whose `snapshot` and `restore` a user has replaced. */
function withoutSlices(machine: Machine): Machine {
  const snapshot = machine.snapshot.bind(machine);
  const restore = machine.restore.bind(machine);
  return Object.assign(machine, { snapshot, restore });
}

/** A frame has a length and a checksum before its fields. */
const fieldsAt = 8;
/** The numbers of a request come first, and the rest of a long one is text. */
const clearedBytesMax = 80;

/** A faulty peer may send wrong fields under a right checksum. They may decode to anything, but not throw. */
function decodeWithEachByteCleared(frame: Uint8Array): void {
  for (let at = fieldsAt; at < Math.min(frame.length, clearedBytesMax); at += 1) {
    const wrong = frame.slice();
    wrong[at] = 0;
    putU32(wrong, 4, crc32c(wrong, fieldsAt));
    replicaCodec.decode(wrong);
  }
}

/** Requests and reads differ so much that each of their commands and operations counts as a kind. */
function kindOf(message: unknown): string {
  const { type, command, op } = message as {
    readonly type: string;
    readonly command?: { readonly kind?: string } | null;
    readonly op?: { readonly f?: string } | null;
  };
  if (type === 'request') return `request ${command?.kind}`;
  return type === 'read' ? `read ${op?.f}` : type;
}

/** @param place decides which byte is damaged */
function messageRead(message: { readonly type: string }, place: number): MessageRead {
  const frame = replicaCodec.encode(message);
  const decoded = replicaCodec.decode(frame);
  const at = place % frame.length;
  const damaged = [
    frame.map((byte, index) => (index === at ? byte ^ (1 << (place % 8)) : byte)),
    frame.subarray(0, at),
  ];
  return {
    kind: 'messageRead',
    type: message.type,
    survives: decoded !== null && replicaCodec.digest(decoded) === replicaCodec.digest(message),
    damageShows: damaged.every((bytes) => replicaCodec.decode(bytes) === null),
    senders: (['replica', 'client'] as const).filter((role) => maySend(role, message)).length,
  };
}

class InspectedReplica implements Process {
  readonly #ports: Ports;
  readonly #replica: Replica;
  readonly #newMachine: () => Machine;
  /** How many messages of each kind this boot has received. */
  readonly #received = new Map<string, number>();
  #inspections = 0;

  constructor(ports: Ports, replica: Replica, newMachine: () => Machine) {
    this.#ports = ports;
    this.#replica = replica;
    this.#newMachine = newMachine;
  }

  start(): void {
    // A host may wake its process early, even before the log is durable.
    this.#replica.wake(0);
    this.#inspect();
  }

  receive(from: number, message: unknown): void {
    this.#replica.receive(from, message);
    const { type } = message as { readonly type: string };
    const kind = kindOf(message);
    const count = (this.#received.get(kind) ?? 0) + 1;
    this.#received.set(kind, count);
    if (count === 1 && type === 'request') decodeWithEachByteCleared(replicaCodec.encode(message));
    if (count > inspectedAtFirst && count % inspectedOneIn !== 0) return;
    this.#ports.emit(textRead(type, replicaCodec.describe(message)));
    this.#ports.emit(messageRead(message as { readonly type: string }, this.#inspections));
    this.#inspect();
  }

  wake(key: number): void {
    this.#replica.wake(key);
  }

  synced(token: number, error: DiskError | null): void {
    this.#replica.synced(token, error);
  }

  describe(): unknown {
    return this.#replica.describe();
  }

  #inspect(): void {
    this.#ports.emit(textRead('replica', this.#replica.describe()));
    this.#ports.emit(this.#statusRead());
    this.#inspections += 1;
    if (this.#inspections % inspectionsPerBackup === 0 && this.#replica.isReady)
      this.#ports.emit(this.#backupRead());
  }

  #statusRead(): StatusRead {
    const { status, term, leader, reached, level, storedBytes, members, committedMembers } = this.#replica;
    const since = { membersSince: members.since, committedMembersSince: committedMembers.since };
    return { kind: 'statusRead', ...status, term, leader, reached, level, storedBytes, ...since };
  }

  /** Restores the replica's committed log on a new machine. */
  #backupRead(): BackupRead {
    const { snapshot, entries } = this.#replica.committedLog();
    const machine = this.#newMachine();
    if (snapshot !== null) machine.restore(snapshot.machine, new Deadlines(0));
    for (const { index, kind, body } of entries)
      if (kind === 'command') machine.apply(index, machine.decode(body), noEffects);
    const index = entries.at(-1)?.index ?? snapshot?.index ?? 0;
    return { kind: 'backupRead', index, digest: machine.digest() };
  }
}

/** The same parts with replicas that are inspected. Every second host has a machine without slices. */
export function withInspection(parts: ReplicaParts): ReplicaParts {
  const { make = (ports, options) => new Replica(ports, options) } = parts;
  return {
    ...parts,
    make(ports: Ports, options: ReplicaOptions): Process {
      const { group, node } = ports;
      const newMachine = (): Machine =>
        options.machine?.(group) ?? createMachine(machineRules, group, options.conflicts);
      const process = make(
        ports,
        node % 2 === 0 ? options : { ...options, machine: () => withoutSlices(newMachine()) },
      );
      // A planted bug may bring a process of its own.
      return process instanceof Replica ? new InspectedReplica(ports, process, newMachine) : process;
    },
  };
}
