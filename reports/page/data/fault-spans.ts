/** Which faults of the plan were in force, and whom they parted. */
import { behindEnd, type RecordedFault, type RunRecord } from '../../../properties/run/run-record.ts';
import { parts } from '../lanes/node-order.ts';
import type { FaultSpan } from '../run-page.ts';

export function faultSpans(record: RunRecord): FaultSpan[] {
  return record.faults.map((fault) => {
    const { fault: name, hosts, fromUs } = fault;
    const cut = fault.cut ?? [];
    const sides = sidesOf(cut, record);
    const toUs = Math.min(fault.toUs, behindEnd(record));
    return {
      fault: name,
      hosts,
      sides,
      fromUs,
      toUs,
      cut: sides === null ? cut : [],
      lost: sides === null ? null : lost(record, fault, sides),
    };
  });
}

/**
 * The two sides between which nothing passes either way; clients who reach both stand on both. Null where
 * links are cut otherwise.
 */
function sidesOf(
  cut: readonly (readonly [number, number])[],
  { hosts, servers }: RunRecord,
): number[][] | null {
  const [first] = cut;
  if (first === undefined) return null;
  const links = new Set(cut.map(([from, to]) => from * hosts + to));
  const all = [...Array(hosts).keys()];
  const one = all.filter((host) => links.has(host * hosts + first[1]));
  const other = all.filter((host) => links.has(first[0] * hosts + host));
  const parted = one.every((a) => other.every((b) => links.has(a * hosts + b) && links.has(b * hosts + a)));
  const both = all.filter((host) => !one.includes(host) && !other.includes(host));
  if (!parted || links.size !== 2 * one.length * other.length || both.some((host) => host < servers))
    return null;
  return [one, other].map((side) => [...side, ...both].sort((a, b) => a - b));
}

/** Messages between the sides that were lost while it lasted. */
function lost(
  { steps, messages }: RunRecord,
  { fromUs, toUs }: RecordedFault,
  sides: readonly (readonly number[])[],
): number {
  let count = 0;
  for (let message = 0; message < messages.step.length; message += 1) {
    if (messages.copies[message] !== 0) continue;
    const step = messages.step[message]!;
    const at = steps.at[step]!;
    if (at < fromUs || at > toUs) continue;
    if (parts(sides, steps.host[step]!, messages.to[message]!)) count += 1;
  }
  return count;
}
