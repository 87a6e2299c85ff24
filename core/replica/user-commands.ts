/** What a leader adds to the commands of a user's machine, and what it logs before them. */
import type { CoreErrorCode } from '../errors.ts';
import { levels } from '../level.ts';
import type { DecodedCommand, RequestCommand, UseMachineCommand } from '../machine/commands.ts';
import type { StateMachine } from '../machine/user/definition.ts';
import { plainlyWrittenKey } from '../machine/user/user-machine.ts';
import type { UserMachine } from '../machine/user/user-machine.ts';
import { idOf, requireVersion, takesEffect, versionsOf } from '../machine/user/versions.ts';
import type { MachineId } from '../machine/user/versions.ts';
import type { Entry } from '../raft/entry.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';

const seedHalf = 0x400_0000;

export class UserCommands {
  readonly #parts: Parts;
  readonly #options: ReplicaOptions;
  readonly #prefixes: readonly string[];
  /** This replica's latest `logOutcomes` entry. */
  #announced = { term: 0, index: 0 };
  /** Why this term has no such entry yet. */
  #obstacle: CoreErrorCode | null = null;

  constructor(parts: Parts, options: ReplicaOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#prefixes = [...new Set(versionsOf(options.stateMachine).flatMap(({ prefixes }) => prefixes))];
  }

  /** The entry after which this leader runs commands itself; 0 while each replica must run them. */
  get outcomesFrom(): number {
    return this.#announced.term === this.#parts.raft.term ? this.#announced.index : 0;
  }

  /**
   * A leader with a machine logs `logOutcomes` once in its term, as soon as no member is of an older release.
   * Each leader does so, because its code may declare other prefixes than that of the last one. One without a
   * machine releases the prefixes of a machine that was taken away before its first command.
   */
  announce(now: number): void {
    const { stateMachine, memberHosts } = this.#options;
    const { raft, applier } = this.#parts;
    if (stateMachine === undefined && applier.machine.user?.().hasPrefixes !== true) return;
    if (this.outcomesFrom > 0) return;
    this.#obstacle = raft.refusalOf(1, true) ?? memberHosts?.refusalOfLevel?.(levels.outcomes) ?? null;
    if (this.#obstacle !== null) return;
    const command = applier.proposalOf({ kind: 'logOutcomes', prefixes: this.#prefixes });
    raft.step(now, { kind: 'propose', commands: [command] });
    this.#announced = { term: raft.term, index: raft.lastIndex };
  }

  /**
   * A command of the user's machine gets the time and a seed. What only a leader may log becomes `null`,
   * which is logged as malformed. All else is returned as it is.
   */
  stamped(asked: unknown): unknown {
    const request = asked as Partial<RequestCommand> | null | undefined;
    if (request?.op?.f === 'outcome' || (request as DecodedCommand | null)?.kind === 'logOutcomes')
      return null;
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
    if (op.f !== 'command' && op.f !== 'upgradeMachine') {
      // The log cannot protect the prefixes before it has named them.
      const key = this.#obstacle === null ? null : plainlyWrittenKey(op);
      return this.#prefixes.some((prefix) => key?.startsWith(prefix)) ? this.#obstacle : null;
    }
    const { stateMachine, memberHosts } = this.#options;
    const inUse = this.#parts.applier.machine.user?.().inUse ?? null;
    // The machine answers these itself, and says more than a code.
    if (inUse !== null && (op.f === 'command' || op.machine !== inUse.name || op.version <= inUse.version))
      return null;
    if (stateMachine?.name !== op.machine) return 'OTHER_MACHINE';
    const isUpgrade = op.f === 'upgradeMachine';
    // There is no way back from an upgrade, so it needs the word of every member.
    const isShared = (one: MachineId): boolean =>
      memberHosts?.haveMachine?.(one, this.outcomesFrom > 0).every((has) => has ?? !isUpgrade) !== false;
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
 * @param user as the snapshot has it
 * @throws CoreError OTHER_MACHINE if the log needs a version that the replica lacks
 */
export function requireMachinesOf(
  entries: readonly Entry[],
  user: UserMachine | undefined,
  own: StateMachine | undefined,
): void {
  let inUse = user?.inUse ?? null;
  let logsOutcomes = user?.logsOutcomes === true;
  for (const entry of entries) {
    const command = entry.command as DecodedCommand | null;
    if (command?.kind === 'logOutcomes') logsOutcomes = true;
    if (command?.kind !== 'useMachine' || !takesEffect(inUse, command)) continue;
    requireVersion(own, command, logsOutcomes);
    inUse = command;
  }
}
