/**
 * Counts which writing routes work and which are refused, for the summary
 * (`reports/result/counts/writes.ts`).
 */
import { isRoute } from '../../../../core/text/call-names.ts';
import { zeroCounts, type Counters } from '../../../../reports/result/counts/counters.ts';
import { mayWrite, type Survey } from '../requests/operations.ts';
import { sessionRoutesIn } from './sessions.ts';

/** @param brought the counters of the workload, which may know its writes better */
export function countersOfWrites(
  { operations, failing, login }: Pick<Survey, 'operations' | 'failing' | 'login'>,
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
  const dropped = Object.keys(brought['recorded-dropped'] ?? {}).filter((name) => !names.includes(name));
  const refused = [...[...failing.keys()].filter(isWrite), ...dropped];
  const isKnown = brought['writes'] !== undefined;
  const sessions = isKnown || refused.length === 0 ? undefined : sessionRoutesIn(operations, login);
  const writes = [...names.filter(isWrite), ...dropped].map(
    (name) => `${refused.includes(name) ? 'refused' : (sessions?.get(name) ?? 'works')} ${name}`,
  );
  return zeroCounts({
    writes: isKnown ? [] : writes,
    'refused-reads': [...failing.keys()].filter((name) => !isWrite(name)),
  });
}
