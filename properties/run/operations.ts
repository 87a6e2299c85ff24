/** The operations of clients, with requests and answers. */
import { numberOf } from './fields.ts';
import type { RunRecord } from './run-record.ts';

export interface AskedOperation {
  readonly id: number;
  /** The sequential process that invoked it. */
  readonly process: number;
  /** The client's host. */
  readonly host: number;
  readonly group: number;
  /**
   * The lowest number, from 0, that no other open operation of the host has. Operations of one lane never
   * overlap.
   */
  readonly lane: number;
  readonly op: unknown;
  readonly fromUs: number;
  /** -1: it never ended. */
  toUs: number;
  outcome: 'ok' | 'fail' | 'unknown';
  value: unknown;
  /** Log index at which it took effect; 0: unknown. */
  place: number;
  session: number;
  number: number;
  /** The step that sent the last answer; -1: none. */
  answeredBy: number;
}

/** All operations, in order of invocation. An operation ends once: a second answer changes nothing. */
export function askedOperations({ steps, messages, observations }: RunRecord): AskedOperation[] {
  const byId = new Map<unknown, AskedOperation>();
  /** The lanes that are in use, by host. */
  const busy = new Map<number, boolean[]>();
  for (const { step, group, observation } of observations) {
    const { kind, id, op, outcome, value } = observation as Record<string, unknown>;
    if (typeof id !== 'number') continue;
    if (kind === 'invoked') {
      const host = steps.host[step]!;
      const lanes = busy.get(host) ?? [];
      busy.set(host, lanes);
      const free = lanes.indexOf(false);
      const lane = free < 0 ? lanes.length : free;
      lanes[lane] = true;
      byId.set(id, {
        id,
        process: numberOf(observation, 'process'),
        host,
        group,
        lane,
        op,
        fromUs: steps.at[step]!,
        toUs: -1,
        outcome: 'unknown',
        value: null,
        place: 0,
        session: 0,
        number: 0,
        answeredBy: -1,
      });
    } else if (kind === 'completed') {
      const asked = byId.get(id);
      if (asked === undefined || asked.toUs >= 0) continue;
      busy.get(asked.host)![asked.lane] = false;
      asked.toUs = steps.at[step]!;
      asked.outcome = outcome === 'ok' || outcome === 'fail' ? outcome : 'unknown';
      asked.value = value;
      asked.place = numberOf(observation, 'place');
      asked.session = numberOf(observation, 'session');
      asked.number = numberOf(observation, 'number');
      const message = steps.message[step]!;
      asked.answeredBy = message < 0 ? -1 : messages.step[message]!;
    }
  }
  return [...byId.values()];
}

/** The fencing token in the request or the answer; 0: none. */
export function tokenOf({ op, value }: Pick<AskedOperation, 'op' | 'value'>): number {
  const guard = typeof op === 'object' && op !== null ? (op as { guard?: unknown }).guard : null;
  return (
    [numberOf(op, 'token'), numberOf(guard, 'token'), numberOf(value, 'token')].find((one) => one > 0) ?? 0
  );
}
