/** By when an operation of a healed client must have ended, and when it may fail. */
import type { ObservationOf } from '../../core/observe.ts';
import { BrokenConnections } from '../broken-connections.ts';
import type { Handlers } from '../property.ts';
import { onSlowClocks } from '../raft/timings.ts';
import type { Setting } from './health.ts';

export interface OpenOperation {
  readonly id: number;
  readonly node: number;
  readonly invokedAt: number;
  readonly op: { readonly [field: string]: unknown };
  /** How long it asks to wait. */
  readonly patienceUs: number;
  /** It needs a server that was away when it began. It must still end, in any way. */
  readonly isTargetAway: boolean;
  /** The log index since which its client was told that it waits; 0: it was not. */
  waitsSince: number;
}

type Verdict = 'ok' | 'excused' | 'unknown' | 'failed';

export interface Terms {
  readonly on: Handlers;
  opened(id: number, op: OpenOperation['op'], node: number, at: number): OpenOperation;
  /** Infinity: the run cannot show that. */
  dueAt(operation: OpenOperation): number;
  /** `excused`: the run shows what has kept it from succeeding. `unknown`: the run cannot show that. */
  verdictOn(one: OpenOperation, ending: ObservationOf<'completed'>, at: number): Verdict;
  /** What else the run shows of it, as a sentence with a space before it. */
  noteOn(operation: OpenOperation, at: number): string;
}

export function patienceOf(waitUs: unknown, { context }: Setting): number {
  return typeof waitUs === 'number' && waitUs > 0 ? onSlowClocks(waitUs, context) : 0;
}

export function errorOf(value: unknown): string {
  const error = (value as { readonly error?: unknown } | null | undefined)?.error;
  return typeof error === 'string' ? error : '';
}

/** The terms of a user's own system. Its names mean nothing here: only the field `waitUs` does. */
export function ownTerms(setting: Setting): Terms {
  const { context, health, boundUs } = setting;
  const broken = context.traits?.hasConnections ? new BrokenConnections(boundUs) : null;
  return {
    on: { faultStarted: () => broken?.faultStarted() },
    opened(id, op, node, invokedAt) {
      const patienceUs = patienceOf(op['waitUs'], setting);
      return { id, node, invokedAt, op, patienceUs, isTargetAway: false, waitsSince: 0 };
    },
    dueAt: (one) => Math.max(one.invokedAt, health.healedSince(one.node)) + one.patienceUs + boundUs,
    verdictOn({ node, invokedAt, op, patienceUs }, { outcome }, at) {
      const caller = `${node} ${String(op['f'])}`;
      if (outcome === 'ok') {
        broken?.succeeded(caller);
        return 'ok';
      }
      if (invokedAt < health.healedSince(node) || broken?.excuses(caller, invokedAt, at)) return 'excused';
      // It has waited for as long as it asked to, perhaps for others that never came.
      return patienceUs > 0 && at - invokedAt >= 0.9 * patienceUs ? 'unknown' : 'failed';
    },
    noteOn: () => '',
  };
}
