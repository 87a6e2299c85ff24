/**
 * Operations of clients on registers that keep concurrent values: read, write with the last context or
 * without one, compare and set, delete, and resolve conflicts.
 */
import { drawExponential } from '../../sim/random/distributions.ts';
import { LAST_CONTEXT } from '../engine/author/last-read.ts';
import type { ClientPlan, Range, Workload } from '../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../engine/author/workload.ts';

export interface ConflictsOptions {
  /** Prefixes of the keys; each operation draws one (default: one for each strategy). */
  readonly prefixes?: readonly string[];
  /** Number of keys for each prefix (default 1–2). */
  readonly keys?: Range;
  /** Mean time between the operations of a client in ms, exponentially distributed (default 10–200). */
  readonly thinkMs?: Range;
}

export function conflicts(options: ConflictsOptions = {}): Workload {
  const {
    prefixes = ['lww:', 'max:', 'union:', 'app:', 'reject:'],
    keys = [1, 2],
    thinkMs = [10, 200],
  } = options;
  return {
    draw({ client, totalUs, random, common }): ClientPlan {
      const count = drawRange(keys, common);
      const meanUs = drawRange(thinkMs, random) * 1_000;
      return closedLoop(totalUs, (operations) => {
        const waitUs = drawExponential(meanUs, random);
        const prefix = prefixes[random.below(prefixes.length)] as string;
        const key = `${prefix}${random.below(count)}`;
        const number = client * 1_000_000 + operations.length + 1;
        const value = prefix === 'union:' ? `w${random.below(12)}` : number;
        operations.push({ waitUs, op: operationOf(random.below(10), key, `c${client}`, value) });
        return waitUs;
      });
    },
  };
}

function operationOf(at: number, key: string, actor: string, value: number | string): object {
  if (at < 3) return { f: 'getSiblings', key };
  if (at < 6) return { f: 'putSiblings', key, actor, value, context: LAST_CONTEXT };
  if (at < 8) return { f: 'putSiblings', key, actor, value };
  if (at < 9) return { f: 'casSiblings', key, actor, value, context: LAST_CONTEXT };
  return { f: 'deleteSiblings', key, actor, context: LAST_CONTEXT };
}
