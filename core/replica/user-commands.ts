/** What a leader adds to the commands of a user's machine before they enter the log. */
import type { CoreErrorCode } from '../errors.ts';
import type { DecodedCommand, RequestCommand, UseMachineCommand } from '../machine/commands.ts';
import type { StateMachine } from '../machine/user/definition.ts';
import { requireVersion, takesEffect } from '../machine/user/user-machine.ts';
import { idOf, versionsOf } from '../machine/user/versions.ts';
import type { MachineId } from '../machine/user/versions.ts';
import type { Entry } from '../raft/entry.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';

const seedHalf = 0x400_0000;

export class UserCommands {
  readonly #parts: Parts;
  readonly #options: ReplicaOptions;

  constructor(parts: Parts, options: ReplicaOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  /** A command of the user's machine gets the time and a seed. All else is returned as it is. */
  stamped(asked: unknown): unknown {
    const request = asked as Partial<RequestCommand> | null | undefined;
    if (request?.op?.f !== 'command') return asked;
    const { clock, random } = this.#parts.ports;
    const { f, machine, name, args, guard } = request.op;
    const timeMs = Math.max(0, Math.floor(clock.wallUs() / 1_000));
    const seed = random.below(seedHalf) * seedHalf + random.below(seedHalf);
    return { ...request, op: { f, machine, name, args, timeMs, seed, guard } };
  }

  /**
   * @param decoded the command of a client
   * @returns the entry that must precede it, why it must be refused, or `null` if it needs nothing
   */
  before(decoded: unknown): UseMachineCommand | CoreErrorCode | null {
    const command = decoded as DecodedCommand;
    if (command.kind !== 'request') return null;
    const { op } = command;
    if (op.f !== 'command' && op.f !== 'upgradeMachine') return null;
    const { stateMachine, memberHosts } = this.#options;
    const inUse = this.#parts.applier.machine.userMachine?.() ?? null;
    // The machine answers these itself, and says more than a code.
    if (inUse !== null && (op.f === 'command' || op.machine !== inUse.name || op.version <= inUse.version))
      return null;
    if (stateMachine?.name !== op.machine) return 'OTHER_MACHINE';
    const isUpgrade = op.f === 'upgradeMachine';
    // There is no way back from an upgrade, so it needs the word of every member.
    const isShared = (one: MachineId): boolean =>
      memberHosts?.haveMachine?.(one).every((has) => has ?? !isUpgrade) !== false;
    const wanted = versionsOf(stateMachine).find(
      (one) => (!isUpgrade || one.version === op.version) && isShared(one),
    );
    if (wanted !== undefined) return { kind: 'useMachine', ...idOf(wanted), isUpgrade };
    // A leader that has not applied its whole log may not know the version in use. The client asks again.
    const { raft, applier } = this.#parts;
    return raft.termAt(applier.applied) === raft.term ? 'MEMBER_LACKS_MACHINE' : 'UNCOMMITTED_FULL';
  }
}

/**
 * A replica would find that out when it applies the entry. But an operator should hear it from the start.
 * @param inUse the machine of the snapshot
 * @throws CoreError OTHER_MACHINE if the log needs a version that the replica lacks
 */
export function requireMachinesOf(
  entries: readonly Entry[],
  inUse: MachineId | null,
  own: StateMachine | undefined,
): void {
  for (const entry of entries) {
    const command = entry.command as DecodedCommand | null;
    if (command?.kind === 'useMachine' && takesEffect(inUse, command)) inUse = requireVersion(own, command);
  }
}
