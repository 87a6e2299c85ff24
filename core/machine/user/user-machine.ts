/**
 * The part of the replicated state that belongs to a user's machine: its name, its version, and its prefixes.
 * Its data are the keys of the group.
 *
 * The leader runs each command (core/replica/command-queue.ts), and the log holds the outcome. So applying an
 * entry runs none of the user's code, and nothing that the code does later can change what was acknowledged.
 *
 * Logs of format 5 hold the commands themselves, up to their first `logOutcomes` entry. Each replica must run
 * those, and needs the very code that first ran them, which a fingerprint identifies.
 */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import { defined } from '../../assert.ts';
import type { Steps } from '../../slices.ts';
import type { Refusal } from '../answer.ts';
import type { UseMachineCommand } from '../commands.ts';
import type { Effects } from '../contract.ts';
import { mixInteger, mixText } from '../digest.ts';
import type { Operation } from '../operations.ts';
import { mixPlain, readPlain, readText, writePlain, writeText } from '../plain-data.ts';
import type { Registers, Writes } from '../registers/registers.ts';
import { inOneStep } from '../sections.ts';
import type { Settings } from '../settings/settings.ts';
import type { StateMachine } from './definition.ts';
import { execute as executeOnce, noWrites, refused } from './execute.ts';
import type { CommandCall, Execute, Execution, Stamp } from './execute.ts';
import { forcedWrites } from './operations.ts';
import type {
  CommandOperation,
  ForceWriteOperation,
  FunctionCall,
  OutcomeOperation,
  UserOperation,
} from './operations.ts';
import { outcomeIn } from './outcome.ts';
import type { CommandOutcome } from './outcome.ts';
import { areCurrent } from './reads.ts';
import type { Keys } from './store.ts';
import { idOf, requireVersion, takesEffect } from './versions.ts';
import type { MachineId } from './versions.ts';

/** The code that a replica was started with. */
export interface UserCode {
  readonly stateMachine?: StateMachine | undefined;
  readonly execute?: Execute | undefined;
}

/** The operations by which a client writes a key without a command. */
const plainWrites: ReadonlySet<string> = new Set([
  ...['put', 'delete', 'cas', 'putEphemeral'],
  ...['putSiblings', 'deleteSiblings', 'casSiblings'],
]);

export function plainlyWrittenKey(op: Operation): string | null {
  return plainWrites.has(op.f) && 'key' in op ? op.key : null;
}

export class UserMachine {
  /** `null` until the log has named one. */
  inUse: MachineId | null = null;
  /** False in a group without a machine, and in one that still logs the commands themselves. */
  logsOutcomes = false;
  /** Entries before this index may hold commands that each replica must run; 0 if there were none. */
  oldCommandsEnd = 0;
  /** The time of the last command. The next leader's clock may be behind. */
  timeMs = 0;
  readonly registers: Registers;
  #prefixes: readonly string[] = [];
  #parsed: { readonly op: OutcomeOperation; readonly outcome: CommandOutcome } | null = null;
  #idDigest = 0;
  #outcomesDigest = 0;
  /** The version that this replica runs. Before the group's first command, that is its newest. */
  #code: StateMachine | undefined;
  readonly #newest: StateMachine | undefined;
  readonly #execute: Execute;
  readonly #settings: Settings;

  constructor({ stateMachine, execute = executeOnce }: UserCode, registers: Registers, settings: Settings) {
    this.#code = stateMachine;
    this.#newest = stateMachine;
    this.#execute = execute;
    this.registers = registers;
    this.#settings = settings;
  }

  get digest(): number {
    return mixInteger(this.#idDigest ^ this.#outcomesDigest, this.timeMs);
  }

  get hasPrefixes(): boolean {
    return this.#prefixes.length > 0;
  }

  get code(): StateMachine | undefined {
    return this.#code;
  }

  /** @throws CoreError OTHER_MACHINE */
  use(command: UseMachineCommand): void {
    if (takesEffect(this.inUse, command)) this.#switchTo(idOf(command));
  }

  #switchTo(id: MachineId): void {
    this.#code = requireVersion(this.#newest, id, this.logsOutcomes);
    this.inUse = id;
    this.#idDigest = mixText(mixInteger(mixText(0x75736572, id.name), id.version), id.fingerprint);
  }

  logOutcomes(index: number, prefixes: readonly string[]): void {
    const endsOldCommands = !this.logsOutcomes && this.inUse !== null;
    this.#logOutcomes(endsOldCommands ? index : this.oldCommandsEnd, prefixes);
  }

  #logOutcomes(oldCommandsEnd: number, prefixes: readonly string[]): void {
    this.logsOutcomes = true;
    this.oldCommandsEnd = oldCommandsEnd;
    this.#prefixes = prefixes;
    this.#outcomesDigest = mixPlain(oldCommandsEnd, prefixes);
  }

  /** Refuses a client's plain write to a key of the machine. */
  refusalOfWrite(op: Operation): Refusal | null {
    const key = this.logsOutcomes ? plainlyWrittenKey(op) : null;
    if (key === null || !this.#owns(key)) return null;
    return { error: 'MACHINE_KEY', key: key.slice(0, this.#settings.sizes.keyBytes) };
  }

  #owns(key: string): boolean {
    return (
      this.#prefixes.some((prefix) => key.startsWith(prefix)) || this.registers.stored(key)?.isOwned === true
    );
  }

  /** Whether the leader must run the command, because this entry has no outcome that still holds. */
  isStale(index: number, op: Operation): boolean {
    if (op.f !== 'outcome') return op.f === 'command' && this.logsOutcomes;
    const { version, reads } = this.#outcomeOf(op);
    return version !== this.inUse?.version || !areCurrent(reads, index, this.registers);
  }

  #outcomeOf(op: OutcomeOperation): CommandOutcome {
    if (this.#parsed?.op !== op) this.#parsed = { op, outcome: outcomeIn(op.text) };
    return this.#parsed.outcome;
  }

  /** What an operation would write now. */
  writesOf(op: CommandOperation | OutcomeOperation | ForceWriteOperation): Writes {
    if (op.f === 'outcome') return this.#outcomeOf(op).writes;
    if (op.f === 'forceWrite') return forcedWrites(op);
    return this.logsOutcomes ? noWrites : this.run(op, this.stampOf(0, op), this.registers).writes;
  }

  /** @param op is not stale */
  apply(index: number, op: UserOperation, effects: Effects): unknown {
    switch (op.f) {
      case 'outcome': {
        const outcome = this.#outcomeOf(op);
        const call = { name: op.name, args: outcome.args, stamp: this.stampOf(index, outcome) };
        return this.#commit(index, call, outcome, effects);
      }
      case 'command': {
        const call = { name: op.name, args: op.args, stamp: this.stampOf(index, op) };
        return this.#commit(index, call, this.run(op, call.stamp, this.registers), effects);
      }
      case 'upgradeMachine':
        return this.inUse?.name === op.machine ? { version: this.inUse.version } : this.#otherMachine(op);
      case 'forceWrite': {
        const writes = forcedWrites(op);
        const existed = this.registers.stored(op.key) !== undefined;
        const refusal = this.registers.refusalOfAll(writes);
        if (refusal === null) this.registers.writeAll(index, writes, this.#owns(op.key), effects);
        return refusal ?? (op.value === undefined ? { existed } : { version: index });
      }
    }
  }

  #commit(index: number, call: CommandCall, execution: Execution, effects: Effects): unknown {
    const { answer, writes } = execution;
    const refusal =
      'error' in answer && answer.error !== 'THREW' ? answer : this.registers.refusalOfAll(writes);
    if (refusal !== null) return refusal;
    this.timeMs = call.stamp.timeMs;
    effects.ran?.(index, call, execution);
    this.registers.writeAll(index, writes, this.logsOutcomes, effects);
    return answer;
  }

  /** What a command gets as its third argument, if its entry has this index. */
  stampOf(index: number, { timeMs = 0, seed = 0 }: Partial<Stamp>): Stamp {
    return { timeMs: Math.max(timeMs, this.timeMs), seed, token: index + this.#settings.tokenOffset };
  }

  /** Runs a command, or without a stamp a query. It changes nothing. */
  run(op: FunctionCall, stamp: Stamp | null, keys: Keys): Execution {
    const { name, args } = op;
    const machine = this.#code;
    if (machine?.name !== op.machine) return refused(this.#otherMachine(op));
    if (!Object.hasOwn(stamp === null ? machine.queries : machine.commands, name))
      return refused({ error: 'UNKNOWN_FUNCTION', name, version: machine.version });
    const execution = this.#execute(machine, { name, args, stamp }, keys);
    // A result must fit into one message.
    const limit = this.#settings.sizes.resultUnits;
    const { length } = ('error' in execution.answer ? undefined : execution.answer.value) ?? '';
    return length > limit ? refused({ error: 'RESULT_TOO_LARGE', length, limit }) : execution;
  }

  #otherMachine({ machine }: { readonly machine: string }): Refusal {
    return { error: 'OTHER_MACHINE', asked: machine, group: this.#code?.name ?? 'none' };
  }

  save(writer: ByteWriter): Steps {
    const { name, version, fingerprint } = defined(this.inUse, 'only a machine in use is saved');
    const { timeMs } = this;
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
      this.timeMs = reader.u53();
    });
  }

  /** A snapshot has this section first, because it says whether the fingerprint in the other one counts. */
  readonly outcomes = {
    save: (writer: ByteWriter): Steps => {
      const saved = [this.oldCommandsEnd, this.#prefixes];
      return inOneStep(() => writePlain(writer, saved));
    },
    restore: (reader: ByteReader): Steps =>
      inOneStep(() => this.#logOutcomes(...(readPlain(reader) as [number, readonly string[]]))),
  };
}
