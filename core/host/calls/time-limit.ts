/**
 * Limits the time of each command and query of a user's machine.
 *
 * One timeout covers a batch of calls, and ends well before followers would start an election. A call that it
 * interrupts is *slow*. That one runs again, alone and with the whole limit, after this replica has told the
 * others. They then wait for it without an election. If they do not hear that it has ended in time, they
 * refuse the same call instead of trying it, too. So a loop that fills the memory ends one replica, and
 * not one after the other.
 */
import { hash } from 'node:crypto';
import { CoreError } from '../../errors.ts';
import { refused } from '../../machine/user/execute.ts';
import type { Execution } from '../../machine/user/execute.ts';
import type { RaftTimings } from '../../raft/options.ts';
import type { CallName, Supervisor, UserCall } from '../../replica/supervisor.ts';
import { shown } from '../../text/bad-option.ts';
import { CallLog, troubleIn } from './call-log.ts';
import type { Trouble } from './call-log.ts';
import { interruptAfter } from './interrupt.ts';

export const callTimeoutMsMax = 60_000;
/** A client repeats a call for so long, by default. */
const refusedForMs = 5_000;
/** More than can wait at a replica. The others were never run, because their leader has stepped down. */
const slowMax = 2_000;

/** A replica begins a slow call, and may be silent for so long. With 0, the call has ended in time. */
export interface SlowCall {
  readonly type: 'slowCall';
  readonly call: string;
  readonly forMs: number;
}

export interface TimeLimitHost {
  readonly timings: RaftTimings;
  /** Sends at once, because this process will be busy. */
  tellPeers(message: SlowCall): void;
  /** This process was busy for longer than Raft expects. */
  hasPaused(): void;
  /** Asks for another turn. */
  wake(): void;
  notice(line: string): void;
}

/** @throws CoreError `BAD_CONFIGURATION` */
export function requireCallTimeout(limitMs: unknown = 1_000): number {
  if (typeof limitMs === 'number' && limitMs >= 1 && limitMs <= callTimeoutMsMax) return Math.ceil(limitMs);
  const what = `callTimeoutMs must be a number from 1 to ${callTimeoutMsMax}; got ${shown(limitMs)}.`;
  throw new CoreError('BAD_CONFIGURATION', what, 'Change callTimeoutMs.');
}

interface Turn {
  readonly endsAtMs: number;
  hasRun: boolean;
  hasPaused: boolean;
  /** The slow call that has ended in time. */
  ended: string | null;
}

export class TimeLimit implements Supervisor {
  readonly #host: TimeLimitHost;
  readonly #log: CallLog;
  readonly #limitMs: number;
  /** The least time of a call in a batch. */
  readonly #quickMs: number;
  /** The calls that a batch has interrupted, and that wait for their own turn. */
  readonly #slow = new Set<string>();
  /** Functions whose last call was slow, and has ended in time. Their next one skips the batch. */
  readonly #slowFunctions = new Set<string>();
  /** The slow calls of all replicas that have not ended in time, with the end of their limits. */
  readonly #begun = new Map<string, number>();
  /** Before each slow call, other clients are served for a while. */
  #restsUntilMs = 0;
  /** Interruptions prolong the rest until then, so that quick calls get past many slow ones. */
  #restsAtMostUntilMs = Infinity;
  #turn: Turn = { endsAtMs: 0, hasRun: false, hasPaused: false, ended: null };

  constructor(limitMs: number, host: TimeLimitHost) {
    const { electionMinUs, heartbeatUs } = host.timings;
    this.#host = host;
    this.#log = new CallLog((line) => host.notice(line));
    this.#limitMs = limitMs;
    this.#quickMs = Math.min(limitMs, Math.max(1, (electionMinUs - heartbeatUs) / 2_000));
  }

  /**
   * One turn of the event loop, in which `work` may call `run`.
   * @returns whether another turn should follow at once
   */
  turn(work: () => boolean): boolean {
    const nowMs = performance.now();
    for (const [call, endMs] of this.#begun) if (nowMs > endMs + refusedForMs) this.#begun.delete(call);
    const turn: Turn = { endsAtMs: nowMs + this.#quickMs / 5, hasRun: false, hasPaused: false, ended: null };
    this.#turn = turn;
    const slowBefore = this.#slow.size;
    const hasMoved = work();
    // Only now, because logging a large outcome takes time, too.
    if (turn.ended !== null) this.#host.tellPeers({ type: 'slowCall', call: turn.ended, forMs: 0 });
    if (turn.hasPaused) this.#host.hasPaused();
    return hasMoved || this.#slow.size > slowBefore;
  }

  heard({ call, forMs }: SlowCall): void {
    if (forMs === 0) this.#begun.delete(call);
    else this.#begun.set(call, performance.now() + forMs + this.#quickMs);
  }

  isSlow(call: CallName): boolean {
    if (this.#slowFunctions.has(call.name)) return true;
    if (this.#slow.size === 0 && this.#begun.size === 0) return false;
    const id = idOf(call);
    return this.#slow.has(id) || this.#begun.has(id);
  }

  run<Result extends Execution>(calls: readonly UserCall<Result>[]): readonly (Result | Execution)[] {
    const nowMs = performance.now();
    const [first] = calls;
    if (first === undefined || (this.#turn.hasRun && nowMs > this.#turn.endsAtMs)) return [];
    const slow = calls.findIndex((one) => this.isSlow(one));
    if (slow !== 0) return this.#runBatch(slow < 0 ? calls : calls.slice(0, slow));
    const endMs = this.#begun.get(idOf(first));
    if (endMs !== undefined) return nowMs < endMs ? [] : [this.#refusal()];
    return nowMs < this.#restsUntilMs || this.#turn.hasPaused ? [] : [this.#runSlow(first)];
  }

  #runBatch<Result extends Execution>(calls: readonly UserCall<Result>[]): readonly Result[] {
    const { results, isInterrupted } = this.#within(this.#quickMs * 1.2, calls);
    const interrupted = isInterrupted ? calls[results.length] : undefined;
    if (interrupted !== undefined) {
      if (this.#slow.size >= slowMax) this.#slow.clear();
      this.#slow.add(idOf(interrupted));
      const nowMs = performance.now();
      this.#restsAtMostUntilMs = Math.min(this.#restsAtMostUntilMs, nowMs + 10 * this.#quickMs);
      this.#restUntil(Math.min(nowMs + this.#quickMs / 5, this.#restsAtMostUntilMs));
    }
    return results;
  }

  #restUntil(endMs: number): void {
    this.#restsUntilMs = endMs;
    // A timer may fire a millisecond early.
    setTimeout(() => this.#host.wake(), Math.max(0, endMs - performance.now()) + 1).unref();
  }

  #runSlow(call: UserCall<Execution>): Execution {
    const id = idOf(call);
    const beganMs = performance.now();
    this.#slow.delete(id);
    this.#host.tellPeers({ type: 'slowCall', call: id, forMs: this.#limitMs });
    const [result] = this.#within(this.#limitMs, [call]).results;
    const endMs = performance.now();
    this.#turn.hasPaused = true;
    this.#restsAtMostUntilMs = Infinity;
    this.#restUntil(endMs + Math.min(this.#quickMs, (endMs - beganMs) / 10));
    if (result !== undefined && endMs - beganMs > this.#quickMs) this.#slowFunctions.add(call.name);
    else this.#slowFunctions.delete(call.name);
    if (result !== undefined) {
      this.#turn.ended = id;
      return result;
    }
    this.#begun.set(id, endMs);
    this.#log.add(call.name, { exceeded: this.#refusal().answer });
    return this.#refusal();
  }

  #refusal(): Execution {
    return refused({ error: 'TIME_LIMIT', limitMs: this.#limitMs });
  }

  /** An interruption skips even `finally`, so nothing in here changes the replica. */
  #within<Result extends Execution>(
    limitMs: number,
    calls: readonly UserCall<Result>[],
  ): { readonly results: readonly Result[]; readonly isInterrupted: boolean } {
    const ended: (readonly [Result, Trouble | null, name: string])[] = [];
    const turn = this.#turn;
    turn.hasRun = true;
    const isInterrupted = interruptAfter(Math.ceil(limitMs), () => {
      for (const call of calls) {
        const result = call.run();
        ended.push([result, troubleIn(result), call.name]);
        if (performance.now() > turn.endsAtMs) return;
      }
    });
    for (const [, trouble, name] of ended) if (trouble !== null) this.#log.add(name, trouble);
    return { results: ended.map(([result]) => result), isInterrupted };
  }
}

function idOf(call: CallName): string {
  return hash('sha256', call.identity(), 'base64');
}
