/** Says which writes work, in the counters that `reports/result/writes.ts` reads. */
import { isRoute } from '../../../../core/text/call-names.ts';
import { zeroCounts, type Counters } from '../../../../reports/result/counters.ts';
import { mayWrite, type Survey } from '../requests/operations.ts';

/** @param brought the counters of the workload, which may know its writes better */
export function countersOfWrites(
  { operations, failing }: Pick<Survey, 'operations' | 'failing'>,
  brought: Counters = {},
): Counters {
  const isWrite = (name: string): boolean => {
    const operation = operations.find((known) => known.name === name);
    // A route that the search could not make work is not in the walk.
    return operation === undefined
      ? isRoute(name) && !/^(GET|HEAD|OPTIONS) /.test(name)
      : mayWrite(operation);
  };
  const names = [...new Set([...operations.map(({ name }) => name), ...failing.keys()])];
  const writes = names.filter(isWrite).map((name) => `${failing.has(name) ? 'refused' : 'works'} ${name}`);
  return zeroCounts({
    writes: brought['writes'] === undefined ? writes : [],
    'refused-reads': [...failing.keys()].filter((name) => !isWrite(name)),
  });
}
