/**
 * A client with promises. `execute` returns how an operation ended, also if that is unknown. The other
 * methods return the answer, or throw an `OperationError`.
 */
import type { ClientOperation } from '../../client/client.ts';
import { leaderOf } from '../../client/election.ts';
import type { Leader } from '../../client/election.ts';
import { defined } from '../../assert.ts';
import type { Change, WatchSubject } from '../../machine/change.ts';
import type { Guard, Inspected } from '../../machine/locks/operations.ts';
import type { BarrierEntry, BarrierPage } from '../../machine/queries.ts';
import type { RegisterValue } from '../../machine/registers/registers.ts';
import type { GroupLimits } from '../../machine/settings/operations.ts';
import { limitRanges } from '../../machine/settings/settings.ts';
import type { Context } from '../../machine/siblings/operations.ts';
import type { Commands, Queries, StateMachine } from '../../machine/user/definition.ts';
import { requireStateMachine } from '../state-machine.ts';
import { Arrivals } from './arrivals.ts';
import {
  mistakeInOptions,
  mistakeInType,
  requireConnectOptions,
  requireOptions,
  requireType,
} from './call-options.ts';
import { campaign } from './campaign.ts';
import type { CampaignOptions, Leadership } from './campaign.ts';
import { ClientDriver } from './client-driver.ts';
import type { Completion, ConnectOptions } from './client-driver.ts';
import { GroupBarrier } from './group-barrier.ts';
import type { BarrierOptions } from './group-barrier.ts';
import { shownMembers } from './group-members.ts';
import type { GroupMembers } from './group-members.ts';
import type { Held, WithLockOptions } from './held.ts';
import { leave } from './leave.ts';
import type { LeaveOptions } from './leave.ts';
import { listKeys } from './listing.ts';
import type { Listing, ListOptions } from './listing.ts';
import { storedOf } from '../../machine/user/store.ts';
import { asArgument, machineClient } from './machine-client.ts';
import type { MachineClient } from './machine-client.ts';
import type { MemberChange } from '../member-list.ts';
import { changeMembers, currentMembers } from './member-requests.ts';
import { badArgument, refused, requireDone } from './operation-error.ts';
import type { GroupStream, WatchOptions } from './streams.ts';

/** Conditions of a write. */
export interface WriteOptions {
  /** The write happens only while this holding of a lock lasts. Otherwise it throws `STALE_TOKEN`. */
  readonly guard?: Guard | undefined;
  /** The key is removed when this client's session ends: at `close()`, or 30 s after the client has died. */
  readonly ephemeral?: boolean | undefined;
}

/** A client of a running group. */
export class GroupClient {
  readonly #driver: ClientDriver;
  readonly #arrivals: Arrivals;
  #leaving: Promise<void> | undefined;

  /**
   * Connects to all replicas, and keeps trying those that cannot be reached.
   * @throws HostError `BAD_ADDRESS` | `BAD_PEERS` | `BAD_TLS`
   * @throws CoreError `BAD_CONFIGURATION`
   */
  constructor(options: ConnectOptions) {
    requireConnectOptions(options);
    this.#driver = new ClientDriver(options);
    this.#arrivals = new Arrivals(this.#driver);
  }

  /**
   * Carries out one operation. Never rejects: what cannot be known ends as `info`.
   * @throws OperationError `CLOSED` after `close` or `leave`
   */
  execute(operation: ClientOperation): Promise<Completion> {
    requireType('The operation of execute', operation, 'object');
    return this.#driver.execute(operation);
  }

  /**
   * The value of a key and the version of its last write; `{ value: null, version: 0 }` if there is none.
   * @throws OperationError
   */
  async get(key: string): Promise<{ readonly value: RegisterValue | null; readonly version: number }> {
    return (await this.#answer({ f: 'get', key })) as { value: RegisterValue | null; version: number };
  }

  /** Writes a safe integer or a string. @returns the new version @throws OperationError */
  async put(
    key: string,
    value: RegisterValue,
    options: WriteOptions = {},
  ): Promise<{ readonly version: number }> {
    requireOptions('put', options);
    const { guard, ephemeral } = options;
    const f = ephemeral ? 'putEphemeral' : 'put';
    return (await this.#answer({ f, key, value, guard }, 'put')) as { version: number };
  }

  /** Removes a key. @throws OperationError */
  async delete(
    key: string,
    options: Pick<WriteOptions, 'guard'> = {},
  ): Promise<{ readonly existed: boolean }> {
    requireOptions('delete', options);
    const { guard } = options;
    return (await this.#answer({ f: 'delete', key, guard })) as { existed: boolean };
  }

  /**
   * Writes if the key's version is `version`; 0 means that the key does not exist.
   * @returns the new version, or the current value and version
   * @throws OperationError
   */
  async cas(
    key: string,
    version: number,
    value: RegisterValue,
    options: WriteOptions = {},
  ): Promise<
    | { readonly done: true; readonly version: number }
    | { readonly done: false; readonly value: RegisterValue | null; readonly version: number }
  > {
    requireOptions('cas', options);
    const { guard, ephemeral } = options;
    const f = ephemeral ? 'putEphemeral' : 'cas';
    // Without a version, an ephemeral write would be unconditional.
    if (version === undefined) throw refused('cas', { error: 'BAD_COMMAND' });
    const answer = await this.#answer({ f, key, version, value, guard }, 'cas');
    return answer as Awaited<ReturnType<GroupClient['cas']>>;
  }

  /**
   * The keys that begin with `prefix`, and their values. A listing of more than about 500,000 characters is
   * read in several steps, and later steps may show newer writes than `index`.
   * @throws OperationError; TypeError `BAD_ARGUMENT`
   */
  list(prefix: string, options: ListOptions = {}): Promise<Listing> {
    return this.#driver.asOneCall(() => listKeys(this.#driver, prefix, options));
  }

  /**
   * The changes of a key, of the keys with a prefix, or of a lock: each once, in order, and without a gap.
   * It waits while the group cannot be reached.
   * @returns a stream that throws OperationError `WATCH_BEHIND` if the group no longer has the next change
   */
  watch(subject: WatchSubject, options: WatchOptions = {}): GroupStream<Change> {
    this.#driver.requireOpen();
    requireOptions('watch', options);
    return this.#driver.streams.watch(subject, options);
  }

  /**
   * Waits until this client leads the election, for as long as it takes. Candidates win in the order in
   * which they came. An election is the lock of that name.
   * @param name tells the others who leads (up to 240 bytes)
   * @throws LockError
   */
  campaign(election: string, name: string, options: CampaignOptions = {}): Promise<Leadership> {
    this.#driver.requireOpen();
    const mistake = mistakeInOptions('campaign', options);
    if (mistake !== null) return Promise.reject(mistake);
    return campaign(this.#driver.held, this.#driver.refusals, election, name, options);
  }

  /** The leader of an election; `null` if it has none. @throws OperationError */
  async leader(election: string): Promise<Leader | null> {
    return leaderOf((await this.#answer({ f: 'inspect', lock: election }, 'leader')) as Inspected);
  }

  /**
   * The leader of an election, and then each new one; `null` while it has none. An observer that falls behind
   * the changes that replicas keep goes on with the present leader, and so skips those in between.
   */
  observe(election: string, options: Omit<WatchOptions, 'after'> = {}): GroupStream<Leader | null> {
    this.#driver.requireOpen();
    requireOptions('observe', options);
    return this.#driver.streams.observe(election, options);
  }

  /**
   * Returns an object with a method for each command and each query of the group's state machine. A method
   * throws OperationError `THREW` if the function has thrown. That error is its `cause`.
   * @throws CoreError `BAD_CONFIGURATION`
   */
  machine<C extends Commands, Q extends Queries>(machine: StateMachine<C, Q>): MachineClient<C, Q> {
    requireStateMachine('The argument of machine()', machine);
    return machineClient(machine, (operation, name) => this.#answer(operation, name));
  }

  /**
   * Writes a key as `store.put` does in a command, even if it belongs to the state machine. It is meant for
   * repairs, and with TLS it needs an operator's certificate.
   * @param value anything that JSON can hold
   * @throws OperationError; TypeError for another value
   */
  async forcePut(
    key: string,
    value: unknown,
    options: Pick<WriteOptions, 'guard'> = {},
  ): Promise<{ readonly version: number }> {
    requireOptions('forcePut', options);
    const { guard } = options;
    const stored = asArgument(() => storedOf(key, value));
    return (await this.#answer({ f: 'forceWrite', key, ...stored, guard }, 'forcePut')) as {
      version: number;
    };
  }

  /** Removes a key, with the same rights as `forcePut`. @throws OperationError */
  async forceDelete(
    key: string,
    options: Pick<WriteOptions, 'guard'> = {},
  ): Promise<{ readonly existed: boolean }> {
    requireOptions('forceDelete', options);
    const { guard } = options;
    return (await this.#answer({ f: 'forceWrite', key, guard }, 'forceDelete')) as { existed: boolean };
  }

  /**
   * Lets the group run this version of its state machine from now on. All replicas must have been started
   * with it. A group never goes back to a lower version. With TLS, it needs an operator's certificate.
   * @returns the version that the group runs
   * @throws OperationError
   */
  async upgradeMachine(machine: StateMachine): Promise<{ readonly version: number }> {
    requireStateMachine('The argument of upgradeMachine()', machine);
    const { name, version } = machine;
    return (await this.#answer({ f: 'upgradeMachine', machine: name, version })) as { version: number };
  }

  /** The limits of the group. @throws OperationError */
  async limits(): Promise<GroupLimits> {
    return (await this.#answer({ f: 'limits' })) as GroupLimits;
  }

  /**
   * Changes limits of the group. With TLS, it needs an operator's certificate.
   * @returns all limits
   * @throws OperationError; TypeError for a name that is no limit
   */
  async setLimits(limits: Partial<GroupLimits>): Promise<GroupLimits> {
    requireType('The argument of setLimits', limits, 'object');
    const unknown = Object.keys(limits).find((name) => !Object.hasOwn(limitRanges, name));
    if (unknown !== undefined) {
      throw badArgument(`"${unknown}" is no limit. The limits are ${Object.keys(limitRanges).join(', ')}.`);
    }
    return (await this.#answer({ ...limits, f: 'setLimits' })) as GroupLimits;
  }

  /**
   * Runs `work` under a lock, and renews the lease until the work has ended. If the lease is lost,
   * `held.signal` is aborted *before* another client can get the lock. A process may still be paused between
   * a check and a write, so give `held.guard` or `held.token` with every write that the lock protects.
   * @throws LockError if the lock is not acquired, or lost; and what `work` throws
   */
  withLock<T>(lock: string, work: (held: Held) => Promise<T>, options: WithLockOptions = {}): Promise<T> {
    this.#driver.requireOpen();
    const mistake =
      mistakeInType('The second argument of withLock', work, 'function') ??
      mistakeInOptions('withLock', options);
    return mistake === null ? this.#driver.held.run(lock, options, work) : Promise.reject(mistake);
  }

  /**
   * Creates a barrier, or returns the existing one if its specification is the same.
   * @throws OperationError
   */
  async barrier(name: string, options: BarrierOptions = {}): Promise<GroupBarrier> {
    requireOptions('barrier', options);
    const { timeoutMs, ...spec } = options;
    const timeout = timeoutMs === undefined ? {} : { timeoutUs: timeoutMs * 1_000 };
    const operation: ClientOperation = { f: 'createBarrier', barrier: name, ...spec, ...timeout };
    const { creation, generation } = (await this.#answer(operation)) as {
      creation: number;
      generation: number;
    };
    return new GroupBarrier(
      name,
      creation,
      generation,
      (asked) => this.#answer(asked),
      (asked, signal) => this.#arrivals.arrive(asked, signal),
    );
  }

  /**
   * The barriers of the group, in the order of their creation. A long listing is read in several steps.
   * @throws OperationError
   */
  barriers(): Promise<readonly BarrierEntry[]> {
    return this.#driver.asOneCall(async () => {
      const entries: BarrierEntry[] = [];
      for (;;) {
        const page = (await this.#answer({
          f: 'barriers',
          after: entries.at(-1)?.creation ?? 0,
        })) as BarrierPage;
        entries.push(...page.entries);
        if (!page.more) return entries;
      }
    });
  }

  /**
   * Removes the barrier of this name, whatever its options are, as `GroupBarrier.remove` does.
   * @throws OperationError
   */
  removeBarrier(name: string): Promise<{ readonly existed: boolean }> {
    return this.#driver.asOneCall(async () => {
      // No barrier has this creation, and the refusal names the right one. Older releases answer that, too.
      const { outcome, value } = await this.execute({ f: 'destroyBarrier', barrier: name, creation: 0 });
      const { error, current } = (value ?? {}) as { readonly error?: string; readonly current?: number };
      if (error === 'UNKNOWN_BARRIER') return { existed: false };
      if (current === undefined) requireDone('removeBarrier', outcome, value, this.#driver.links.problem);
      const creation = defined(current, 'a barrier that exists has a creation');
      return new GroupBarrier(name, creation, 1, (asked) => this.#answer(asked, 'removeBarrier')).remove();
    });
  }

  /**
   * Reads the concurrent values of a register, merges them into one, and writes it. If another client wrote
   * meanwhile, it starts again.
   * @param actor a name for this client that stays the same after restarts
   * @param resolve merges the values; there are none at first. It may be called several times
   * @throws OperationError
   */
  update(
    key: string,
    actor: string,
    resolve: (values: readonly RegisterValue[]) => RegisterValue,
    guard?: Guard,
  ): Promise<RegisterValue> {
    return this.#driver.asOneCall(async () => {
      requireType('The third argument of update', resolve, 'function');
      type Shown = {
        readonly siblings: readonly { readonly value: RegisterValue }[];
        readonly context: Context;
      };
      let shown = (await this.#answer({ f: 'getSiblings', key })) as Shown;
      for (;;) {
        const value = resolve(shown.siblings.map((sibling) => sibling.value));
        const asked = { f: 'casSiblings', key, actor, value, context: shown.context, guard } as const;
        const answer = (await this.#answer(asked)) as Shown & { readonly done: boolean };
        if (answer.done) return value;
        shown = answer;
      }
    });
  }

  /** Transfers leadership to a replica. @throws OperationError */
  async transfer(target: number): Promise<void> {
    await this.#answer({ f: 'transfer', target });
  }

  /**
   * The members of the group, with every change that was acknowledged before this call. That takes a quorum;
   * `groupStatus` needs none.
   * @throws OperationError
   */
  async members(): Promise<GroupMembers> {
    return shownMembers(await this.#driver.asOneCall(() => currentMembers(this.#driver)));
  }

  /**
   * Changes the members of the group, all in one step: old and new voters decide together until the new ones
   * have the log. New replicas are started with `joinGroup`, or with `stormglass serve --join`, before or
   * while this runs.
   * @param withinMs how long new voters may take to get the log (default 30 s). Then they stay without a
   *   vote; ask again
   * @returns the members after the change
   * @throws OperationError with the reason and what to do next; HostError `BAD_ADDRESS`
   */
  async changeMembers(change: MemberChange, { withinMs = 30_000 } = {}): Promise<GroupMembers> {
    requireType('The first argument of changeMembers', change, 'object');
    return shownMembers(await this.#driver.asOneCall(() => changeMembers(this.#driver, change, withinMs)));
  }

  /**
   * Ends the client. Pending operations end with `info`, and streams end. The session ends, too, with its
   * ephemeral keys, unless that would take a lock or a place at a barrier away. Then it expires. To give
   * these up at once, use `leave`.
   *
   * Waits for locks are cancelled: otherwise a lock would go to a client that is gone, and stay held for a
   * whole lease. The connections stay open until the group has confirmed that, at most as long as an
   * operation is tried (5 s).
   */
  close(): void {
    this.#driver.close();
  }

  /**
   * Ends the client so that a successor can go on at once. It aborts the signals of all leaderships and of
   * all work under locks, and waits for that work and for pending calls. Then it ends the session, which
   * releases its locks, and removes its participants and ephemeral keys. The client is closed afterwards,
   * also if this throws.
   * @throws OperationError `WORK_NOT_ENDED`, or `FAILED` or `UNKNOWN` if the group does not answer
   */
  leave(options: LeaveOptions = {}): Promise<void> {
    const mistake = mistakeInOptions('leave', options);
    if (mistake !== null) return Promise.reject(mistake);
    this.#leaving ??= leave(this.#driver, options);
    return this.#leaving;
  }

  /** Calls `leave` at the end of a block with `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.leave();
  }

  /** @param name of the method, for errors */
  async #answer(operation: ClientOperation, name: string = operation.f): Promise<unknown> {
    const { outcome, value } = await this.execute(operation);
    requireDone(name, outcome, value, this.#driver.links.problem);
    return value;
  }
}
