/**
 * The spans of a recorded run: leaders and their terms, crashes and pauses, operations of clients, and
 * faults. Spans of one track never overlap, because trace viewers need that within a thread.
 */
import { hostSpans } from '../../properties/run/host-states.ts';
import { askedOperations } from '../../properties/run/operations.ts';
import { roleSpans } from '../../properties/run/roles.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { formatOperation, shortValue } from '../words/observation-words.ts';

/** One span. Times in virtual microseconds. */
export interface Span {
  readonly host: number;
  readonly track: Track;
  readonly name: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly args: Readonly<Record<string, unknown>>;
}

/** A row under a host's name. `number`: the group of a role, the lane of operations or faults. */
export interface Track {
  readonly kind: 'role' | 'host' | 'operations' | 'faults';
  readonly number: number;
}

/** Host of the spans of faults: they belong to none. */
export const nobody = -1;

/** All spans of a run. What is not over at its end ends there. */
export function spansOf(record: RunRecord): Span[] {
  const ended = [...ofRoles(record), ...ofHosts(record)].map((span) => {
    return { ...span, toUs: Math.min(span.toUs, record.untilUs) };
  });
  return [...ended, ...operationSpans(record), ...faultSpans(record)];
}

function ofRoles(record: RunRecord): Span[] {
  return roleSpans(record).map(({ host, group, role, term, fromUs, toUs }) => {
    const track: Track = { kind: 'role', number: group };
    return { host, track, name: `${role}, term ${term}`, fromUs, toUs, args: { term } };
  });
}

function ofHosts(record: RunRecord): Span[] {
  return hostSpans(record).map(({ host, what, fromUs, toUs }) => {
    const name = what === 'crashed' ? 'down' : what;
    return { host, track: { kind: 'host', number: 0 }, name, fromUs, toUs, args: {} };
  });
}

/** Operations of clients; those of one host that overlap lie in lanes of their own. */
function operationSpans(record: RunRecord): Span[] {
  return askedOperations(record).map(({ id, process, host, lane, op, fromUs, toUs, ...answer }) => {
    const { outcome, value, place } = answer;
    const asked = { id, process, op: shortValue(op) };
    return {
      host,
      track: { kind: 'operations', number: lane },
      name: formatOperation(op),
      fromUs,
      toUs: toUs < 0 ? record.untilUs : toUs,
      args: { ...asked, ...(toUs < 0 ? { outcome: 'open' } : { outcome, value: shortValue(value), place }) },
    };
  });
}

/** Faults of the plan, in as few lanes as they need. */
function faultSpans({ faults, untilUs }: RunRecord): Span[] {
  const ends: number[] = [];
  return faults.map(({ fault, hosts, fromUs, toUs, seq }) => {
    const until = Math.min(toUs, untilUs);
    let lane = ends.findIndex((end) => end <= fromUs);
    if (lane < 0) lane = ends.length;
    ends[lane] = until;
    return {
      host: nobody,
      track: { kind: 'faults', number: lane },
      name: shortValue(fault),
      fromUs,
      toUs: until,
      args: { hosts, seq },
    };
  });
}
