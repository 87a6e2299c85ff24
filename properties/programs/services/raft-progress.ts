/**
 * Checks that a Raft takes a write again after its faults. TCP and many clients wait twice as long after each
 * failure, so the time counts only from when all replicas have heard each other again. If they never do, it
 * counts from when even such a wait must be over.
 */
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../../core/final-check.ts';
import { evidence, type Evidence } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';

/** A client emits this when its write after the faults has been acknowledged. */
export const WROTE_AGAIN = 'wroteAgain';
const WRITE_AGAIN = 'writeAgain';
/** The time for a write, in election timeouts. A correct Raft needs about three. */
const TIMEOUTS = 30;
/** TCP repeats a lost segment only after 200 ms, however short the election timeout is. */
const TIMEOUT_MIN_MS = 150;

interface Times {
  readonly electionMs: number;
  /** The time that a replica needs to start. */
  readonly startMs: number;
  /** The length of the fault phase. */
  readonly durationMs: number;
  /** The number of replicas. Default: all servers. */
  readonly replicas?: number;
}

/** The first client calls the function `calls` after the faults, as for `atEnd()`. */
export function raftProgress({
  electionMs,
  startMs,
  durationMs,
  replicas,
}: Times): Property & { readonly calls: string } {
  const withinMs = startMs + TIMEOUTS * Math.max(electionMs, TIMEOUT_MIN_MS);
  return {
    id: 'raft-progress',
    sentence: `If a write has succeeded earlier in the run, a write succeeds again within ${TIMEOUTS} election timeouts after the faults.`,
    family: 'run',
    assumes: ['healed-at-end'],
    needs: 'virtual-time',
    calls: WRITE_AGAIN,
    settleMs: durationMs + withinMs,
    watch(context) {
      const checked = checkedCount(context, 'recoveries');
      const links = new Links(replicas ?? context.servers.length);
      let askingSince: Evidence | null = null;
      /** The client prints why each attempt has failed. These are the last ones, one for each replica. */
      let attempts: readonly Evidence[] = [];
      return {
        on: {
          healed: (_, { at }) => links.healed(at),
          raftSent: ({ number }) => links.sent(number),
          raftGot: ({ number, from }, { node, at }) => links.got(number, `${from} ${node}`, at),
          [FINAL_CHECK_BEGAN](observation, envelope) {
            if (observation.name === WRITE_AGAIN)
              askingSince = evidence(observation, envelope, 'began to try a write at each replica in turn');
          },
          printed(observation, envelope) {
            if (envelope.node !== askingSince?.node) return;
            const attempt = evidence(observation, envelope, `failed to ${observation.text}`);
            attempts = [...attempts, attempt].slice(-(replicas ?? context.servers.length));
          },
          [WROTE_AGAIN]() {
            checked.count += 1;
            askingSince = null;
          },
          // Without an earlier write that worked, the function ends at once.
          [FINAL_CHECK_ENDED]: () => (askingSince = null),
        },
        waits(nowUs) {
          if (askingSince === null) return false;
          const fromUs = Math.max(askingSince.at, links.workSinceUs);
          if (nowUs < fromUs + withinMs * 1_000) return true;
          const since = links.areAllHeard ? 'all replicas heard each other again' : 'any back-off had ended';
          context.fail({
            rule: 'no-progress',
            message: `No write worked again after the faults, though one had worked before. A client tried all replicas for ${withinMs} ms (${TIMEOUTS} election timeouts) after ${since}.`,
            evidence: [askingSince, ...attempts],
          });
          return false;
        },
      };
    },
  };
}

/** The links between the replicas, after the faults. */
class Links {
  readonly #count: number;
  readonly #heard = new Set<string>();
  #healedAtUs = Infinity;
  #lastNumber = 0;
  /** Later messages were sent after the faults. */
  #lastNumberOfFaults = Infinity;
  #allHeardAtUs = Infinity;

  constructor(replicas: number) {
    this.#count = replicas * (replicas - 1);
  }

  get areAllHeard(): boolean {
    return this.#allHeardAtUs <= this.workSinceUs;
  }

  /** A wait that doubles is at most as long as all the waits before it, which began after time 0. */
  get workSinceUs(): number {
    return Math.min(this.#allHeardAtUs, 2 * this.#healedAtUs);
  }

  healed(atUs: number): void {
    this.#healedAtUs = atUs;
    this.#lastNumberOfFaults = this.#lastNumber;
  }

  sent(number: number): void {
    this.#lastNumber = number;
  }

  got(number: number, link: string, atUs: number): void {
    if (number <= this.#lastNumberOfFaults) return;
    this.#heard.add(link);
    if (this.#heard.size === this.#count) this.#allHeardAtUs = Math.min(this.#allHeardAtUs, atUs);
  }
}
