/** A barrier with promises. */
import { inspect } from 'node:util';
import type { ClientOperation } from '../../client/client.ts';
import type { BarrierSpec } from '../../machine/barriers/operations.ts';
import type { ArrivalOutcome, Arrivals } from './arrivals.ts';
import { requireOptions } from './call-options.ts';
import { badArgument, OperationError } from './operation-error.ts';

/** When a barrier trips, and when it breaks. */
export interface BarrierOptions extends Omit<BarrierSpec, 'timeoutUs'> {
  /** How long after its first arrival a generation breaks, in ms (default: never). */
  readonly timeoutMs?: number;
}

/** How a participant gets its name. */
export interface RegisterOptions {
  /**
   * Takes the name even if another session has it, such as that of this program before it crashed. That
   * session's arrival no longer counts and ends with `left`, and its later ones throw `NOT_REGISTERED`.
   */
  readonly takeOver?: boolean | undefined;
}

/** How long a participant waits at a barrier. */
export interface ArriveOptions {
  /** After this time the call throws `UNKNOWN`, and the arrival may still count (default 600,000 ms). */
  readonly waitMs?: number | undefined;
  /**
   * Takes the arrival back, and makes the call throw `CANCELLED`. The participant stays registered. If the
   * generation has ended first, the call returns its outcome. Another call that waits for the same
   * participant ends with `left`.
   */
  readonly signal?: AbortSignal | undefined;
}

type Ask = (operation: ClientOperation) => Promise<unknown>;
type Arrive = Arrivals['arrive'];

/** A client's view of a barrier. */
export class GroupBarrier {
  readonly name: string;
  /** The log index at which it was created. It tells barriers of the same name apart. */
  readonly creation: number;
  /** The generation in which the client arrives next. */
  generation: number;
  readonly #ask: Ask;
  readonly #arrive: Arrive;

  /** Programs call `GroupClient.barrier` instead. */
  constructor(
    name: string,
    creation: number,
    generation: number,
    ask: (operation: ClientOperation) => Promise<unknown>,
    arrive?: (
      operation: ClientOperation & { readonly f: 'arrive' },
      signal: AbortSignal | undefined,
    ) => Promise<ArrivalOutcome>,
  ) {
    this.name = name;
    this.creation = creation;
    this.generation = generation;
    this.#ask = ask;
    this.#arrive = arrive ?? (async (asked) => ((await ask(asked)) as { outcome: ArrivalOutcome }).outcome);
  }

  #of(): { readonly barrier: string; readonly creation: number } {
    return { barrier: this.name, creation: this.creation };
  }

  /**
   * Adds a participant.
   * @throws OperationError `ALREADY_REGISTERED` if another session has the name. With `takeOver` it is
   *   `MEMBER_TOO_OLD` instead, and only if a member of the group runs a release before 0.10.0
   */
  async register(participant: string, options: RegisterOptions = {}): Promise<void> {
    if (typeof options === 'boolean') throw badArgument('register takes options: write { takeOver: true }.');
    const takeOver = options?.takeOver ?? false;
    if (typeof takeOver !== 'boolean')
      throw badArgument(`takeOver must be true or false; got ${inspect(takeOver)}.`);
    const member = { ...this.#of(), participant };
    // Older releases cannot read a take-over, so it enters the log only where it is needed.
    const answer = await this.#ask({ f: 'register', ...member }).catch((error: unknown) => {
      if (!takeOver || !hasCode(error, 'ALREADY_REGISTERED')) throw error;
      return this.#ask({ f: 'takeOver', ...member });
    });
    this.generation = (answer as { generation: number }).generation;
  }

  /** Removes a participant. If it waits at the barrier, its outcome is `left`. @throws OperationError */
  async deregister(participant: string): Promise<void> {
    await this.#ask({ f: 'deregister', ...this.#of(), participant });
  }

  /**
   * Arrives, and waits until the generation has ended.
   * @param options a number stands for `waitMs`
   * @throws OperationError
   */
  async arrive(participant: string, options: number | ArriveOptions = {}): Promise<ArrivalOutcome> {
    const given = typeof options === 'object' && options !== null ? options : { waitMs: options };
    requireOptions('arrive', given);
    const { waitMs = 600_000, signal }: ArriveOptions = given;
    const { generation } = this;
    const asked = { f: 'arrive', ...this.#of(), participant, generation, waitUs: waitMs * 1_000 } as const;
    const outcome = await this.#arrive(asked, signal ?? undefined);
    if (outcome === 'tripped' && this.generation === generation) this.generation += 1;
    return outcome;
  }

  /**
   * The registered participants that have not arrived for a generation, or had not when it ended. After the
   * outcome `broken`, call it before this object's `reset`, which changes `generation`. Resets of other
   * clients do no harm.
   * @returns `null` if that is no longer known: 16 later generations have ended, or the replica that answers
   *   has since loaded a snapshot, as it does when it restarts
   * @throws OperationError
   */
  async missing(generation: number = this.generation): Promise<readonly string[] | null> {
    if (!Number.isSafeInteger(generation) || generation < 1)
      throw badArgument(`A generation is a whole number from 1; got ${inspect(generation)}.`);
    const answer = await this.#ask({ f: 'missing', ...this.#of(), generation });
    return (answer as { missing: readonly string[] | null }).missing;
  }

  /**
   * Ends the current generation, broken or not. It does nothing if another client has already ended it.
   * @returns the generation that is current now
   * @throws OperationError
   */
  async reset(): Promise<number> {
    const answer = await this.#ask({ f: 'reset', ...this.#of(), generation: this.generation });
    this.generation = (answer as { generation: number }).generation;
    return this.generation;
  }

  /**
   * Removes the barrier from the group. Participants that wait get `broken`. If it is gone already, nothing
   * happens, so each participant may call this. A newer barrier of the same name stays.
   * @throws OperationError `HAS_CHILDREN`
   */
  async remove(): Promise<{ readonly existed: boolean }> {
    try {
      await this.#ask({ f: 'destroyBarrier', ...this.#of() });
      return { existed: true };
    } catch (error) {
      if (hasCode(error, 'UNKNOWN_BARRIER') || hasCode(error, 'WRONG_CREATION')) return { existed: false };
      throw error;
    }
  }
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof OperationError && error.code === code;
}
