/**
 * The part of the replicated state that runs a user's machine. Its data are the keys of the group.
 *
 * The log says which version runs: the leader writes a `useMachine` entry before the first command, and
 * another one for each upgrade. So all replicas change at the same entry, and one that lacks the version
 * stops instead of running other code.
 */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import { CoreError } from '../../errors.ts';
import type { Steps } from '../../slices.ts';
import type { Sizes } from '../../sizes.ts';
import type { Refusal } from '../answer.ts';
import type { UseMachineCommand } from '../commands.ts';
import type { Effects } from '../contract.ts';
import { mixInteger, mixText } from '../digest.ts';
import { readText, writeText } from '../plain-data.ts';
import type { Registers, Writes } from '../registers/registers.ts';
import { inOneStep } from '../sections.ts';
import type { StateMachine } from './definition.ts';
import { execute as executeOnce, noWrites } from './execute.ts';
import type { CommandCall, Execute, FunctionAnswer } from './execute.ts';
import type { FunctionCall, UserOperation } from './operations.ts';
import { adviceForMissing, describeVersions, findVersion, versionsOf } from './versions.ts';
import type { MachineId } from './versions.ts';

/** The code that a replica was started with. */
export interface UserCode {
  readonly stateMachine?: StateMachine | undefined;
  readonly execute?: Execute | undefined;
}

type CommandOperation = Extract<UserOperation, { readonly f: 'command' }>;

/** Whether the entry changes the machine of a group that runs this one. */
export function takesEffect(
  inUse: MachineId | null,
  { isUpgrade, name, version }: UseMachineCommand,
): boolean {
  return inUse === null || (isUpgrade && name === inUse.name && version > inUse.version);
}

/** @throws CoreError OTHER_MACHINE if a replica with this machine lacks that version */
export function requireVersion(machine: StateMachine | undefined, needed: MachineId): StateMachine {
  const versions = versionsOf(machine);
  const found = findVersion(versions, needed);
  if (found !== undefined) return found;
  const what = `The log of this replica needs ${describeVersions([needed])}, and the replica has ${describeVersions(versions)}.`;
  throw new CoreError('OTHER_MACHINE', what, adviceForMissing(needed, versions));
}

export class UserMachine {
  /** `null` until the log has named one. */
  inUse: StateMachine | null = null;
  /** The time of the last command. The next leader's clock may be behind. */
  #timeMs = 0;
  #idDigest = 0;
  readonly #newest: StateMachine | undefined;
  readonly #execute: Execute;
  readonly #registers: Registers;
  readonly #sizes: Sizes;

  constructor({ stateMachine, execute = executeOnce }: UserCode, registers: Registers, sizes: Sizes) {
    this.#newest = stateMachine;
    this.#execute = execute;
    this.#registers = registers;
    this.#sizes = sizes;
  }

  get digest(): number {
    return mixInteger(this.#idDigest, this.#timeMs);
  }

  /** @throws CoreError OTHER_MACHINE */
  use(command: UseMachineCommand): void {
    if (takesEffect(this.inUse, command)) this.#switchTo(command);
  }

  #switchTo(id: MachineId): void {
    this.inUse = requireVersion(this.#newest, id);
    this.#idDigest = mixText(mixInteger(mixText(0x75736572, id.name), id.version), id.fingerprint);
  }

  apply(index: number, op: UserOperation, effects: Effects): unknown {
    const machine = this.inUse;
    if (machine?.name !== op.machine) return otherMachine(op, machine);
    if (op.f === 'upgradeMachine') return { version: machine.version };
    if (!Object.hasOwn(machine.commands, op.name)) return unknownFunction(op, machine);
    const call = this.#callOf(op);
    const execution = this.#execute(machine, call, this.#registers);
    const refusal = this.#refusalOf(execution.answer) ?? this.#registers.refusalOfAll(execution.writes);
    if (refusal !== null) return refusal;
    this.#timeMs = call.stamp.timeMs;
    effects.ran?.(index, call, execution);
    this.#registers.writeAll(index, execution.writes, effects);
    return execution.answer;
  }

  #callOf({ name, args, timeMs = 0, seed = 0 }: CommandOperation): CommandCall {
    return { name, args, stamp: { timeMs: Math.max(timeMs, this.#timeMs), seed } };
  }

  /** Before the group's first command, the newest version answers. */
  query(op: FunctionCall): unknown {
    const machine = this.inUse ?? this.#newest ?? null;
    if (machine?.name !== op.machine) return otherMachine(op, machine);
    if (!Object.hasOwn(machine.queries, op.name)) return unknownFunction(op, machine);
    const { answer } = this.#execute(machine, { name: op.name, args: op.args, stamp: null }, this.#registers);
    return this.#refusalOf(answer) ?? answer;
  }

  /** What a command would write now. */
  writesOf(op: CommandOperation): Writes {
    const machine = this.inUse ?? this.#newest;
    if (machine === undefined || !Object.hasOwn(machine.commands, op.name)) return noWrites;
    return this.#execute(machine, this.#callOf(op), this.#registers).writes;
  }

  /** A result must fit into one message. */
  #refusalOf(answer: FunctionAnswer): Refusal | null {
    const limit = this.#sizes.resultUnits;
    const length = 'value' in answer ? (answer.value?.length ?? 0) : 0;
    return length > limit ? { error: 'RESULT_TOO_LARGE', length, limit } : null;
  }

  save(writer: ByteWriter): Steps {
    const { name, version, fingerprint } = this.inUse as MachineId;
    const timeMs = this.#timeMs;
    return inOneStep(() => {
      writeText(writer, name);
      writer.u53(version);
      writeText(writer, fingerprint);
      writer.u53(timeMs);
    });
  }

  /** @throws CoreError OTHER_MACHINE */
  restore(reader: ByteReader): Steps {
    return inOneStep(() => {
      this.#switchTo({ name: readText(reader), version: reader.u53(), fingerprint: readText(reader) });
      this.#timeMs = reader.u53();
    });
  }
}

function otherMachine({ machine }: { readonly machine: string }, inUse: MachineId | null): Refusal {
  return { error: 'OTHER_MACHINE', asked: machine, group: inUse?.name ?? 'none' };
}

function unknownFunction({ name }: FunctionCall, { version }: MachineId): Refusal {
  return { error: 'UNKNOWN_FUNCTION', name, version };
}
