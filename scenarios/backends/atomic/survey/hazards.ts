/**
 * Reads from the steps of a request where it is likely to race. A hazard is a read without a lock that a
 * write of the same area follows: a check before an insert that no unique index backs, or a read before a
 * write of that row.
 */
import { areaOfTable } from '../../../../properties/backends/atomic/areas.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { UniqueKeys } from '../world/server-data.ts';

export interface Hazard {
  readonly area: string;
  /** The values that a check before an insert has looked for. Two requests race if they share these. */
  readonly checked: readonly string[];
}

/** @param steps of one request, in order */
export function hazardsIn(steps: readonly Step[], uniqueKeys: UniqueKeys): readonly Hazard[] {
  // A lock of a parent row protects the later reads, too.
  const lock = steps.findIndex(({ facts }) => facts.locks !== undefined);
  return steps.flatMap((read, i) => {
    if (!read.isLookup || (lock >= 0 && lock <= i)) return [];
    return steps.slice(i + 1).flatMap((write) =>
      write.writes.flatMap((area): Hazard[] => {
        if (!read.reads.includes(area)) return [];
        const where = conditionOf(read, area);
        const isInsert = write.keys.length === 0 && !write.reads.includes(area);
        if (!isInsert) return maySelectSameRow(read, write, area) ? [{ area, checked: [] }] : [];
        const isBacked = uniqueKeys.get(area)?.some((key) => key.every((column) => column in where)) === true;
        return isBacked ? [] : [{ area, checked: [...read.values, ...Object.values(where)] }];
      }),
    );
  });
}

function maySelectSameRow(read: Step, write: Step, area: string): boolean {
  if (write.keys.length > 0) return write.keys.some(({ key }) => read.keys.some((use) => use.key === key));
  const written = conditionOf(write, area);
  return Object.entries(conditionOf(read, area)).every(
    ([column, value]) => (written[column] ?? value) === value,
  );
}

/** The values that the rows of a statement have in common. Empty: that is not known. */
function conditionOf({ facts }: Step, area: string): { readonly [column: string]: string } {
  const service = area.slice(0, area.indexOf('/'));
  return facts.touches?.find(({ name }) => areaOfTable(service, name) === area)?.where ?? {};
}
