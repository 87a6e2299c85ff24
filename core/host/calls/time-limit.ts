/**
 * Limits the time of each command and query of a user's machine.
 *
 * One timeout covers a batch of calls, and ends well before followers would start an election. A call that it
 * interrupts is *slow*. That one runs again, alone and with the whole limit, after this replica has told the
 * others. They then wait for it without an election. If they do not hear that it has ended in time, they
 * refuse the same call instead of trying it, too. So a call that exhausts the memory ends one replica, and
 * not one after the other.
 */
import { hash } from 'node:crypto';
import { CoreError } from '../../errors.ts';
import { refused } from '../../machine/user/execute.ts';
import type { Execution } from '../../machine/user/execute.ts';
import type { RaftTimings } from '../../raft/options.ts';
import type { Supervisor, UserCall } from '../../replica/supervisor.ts';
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
  notice(line: string): void;
}

/** @throws CoreError `BAD_CONFIGURATION` */
export function requireCallTimeout(limitMs: unknown = 1_000): number {
  if (typeof limitMs === 'number' && limitMs >= 1 && limitMs <= callTimeoutMsMax) return Math.ceil(limitMs);
  const what = `callTimeoutMs must be a number from 1 to ${callTimeoutMsMax}; got ${shown(limitMs)}.`;
  throw new CoreError('BAD_CONFIGURATION', what, 'Change callTimeoutMs.');
}

export class TimeLimit implements Supervisor {
  readonly #host: TimeLimitHost;
  readonly #log: CallLog;
  readonly #limitMs: number;
  /** The least time of a call in a batch. */
  readonly #quickMs: number;
  /** The calls that a batch has interrupted, and that wait for their own turn. */
  readonly #slow = new Set<string>();
  /** The slow calls of all replicas that have not ended in time, with the end of their limits. */
  readonly #begun = new Map<string, number>();
  /** Before each slow call, other clients are served for a while. */
  #restsUntilMs = 0;
  #turn = { endsAtMs: 0, hasRun: false, hasInterrupted: false, hasPaused: false };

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
    const turn = {
      endsAtMs: nowMs + this.#quickMs / 5,
      hasRun: false,
      hasInterrupted: false,
      hasPaused: false,
    };
    this.#turn = turn;
    const hasMoved = work();
    if (turn.hasPaused) this.#host.hasPaused();
    return hasMoved || turn.hasInterrupted;
  }

  heard({ call, forMs }: SlowCall): void {
    if (forMs === 0) this.#begun.delete(call);
    else this.#begun.set(call, performance.now() + forMs + this.#quickMs);
  }

  isSlow(call: Pick<UserCall<Execution>, 'identity'>): boolean {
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
    return nowMs < this.#restsUntilMs ? [] : [this.#runSlow(first)];
  }

  #runBatch<Result extends Execution>(calls: readonly UserCall<Result>[]): readonly Result[] {
    const { results, isInterrupted } = this.#within(this.#quickMs * 1.2, calls);
    const interrupted = isInterrupted ? calls[results.length] : undefined;
    if (interrupted !== undefined) {
      if (this.#slow.size >= slowMax) this.#slow.clear();
      this.#slow.add(idOf(interrupted));
      this.#restsUntilMs = performance.now() + this.#quickMs;
      this.#turn.hasInterrupted = true;
    }
    return results;
  }

  #runSlow(call: UserCall<Execution>): Execution {
    const message = { type: 'slowCall', call: idOf(call), forMs: this.#limitMs } as const;
    this.#slow.delete(message.call);
    this.#host.tellPeers(message);
    const [result] = this.#within(this.#limitMs, [call]).results;
    this.#turn.hasPaused = true;
    this.#restsUntilMs = performance.now() + this.#quickMs;
    if (result !== undefined) {
      this.#host.tellPeers({ ...message, forMs: 0 });
      return result;
    }
    this.#begun.set(message.call, performance.now());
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

function idOf(call: Pick<UserCall<Execution>, 'identity'>): string {
  return hash('sha256', call.identity(), 'base64');
}
