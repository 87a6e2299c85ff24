/**
 * Words the verdict when a scripted run of a report card has waited in vain for one of two goals. Either the
 * callers of a semaphore never held all permits at once after a fault, so a permit is lost. Or callers did
 * not get through while a minority of the servers was down. The usual check of progress can miss both,
 * because some callers may be working meanwhile.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import { side } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { seconds } from '../../words.ts';
import { citingEntry, citingWait, isInside } from './calls.ts';
import type { Verdict } from './cells.ts';
import { excuseForWaiting, type Waits } from './stalls.ts';

/** @param nameOfHost returns the name by which reports call a host */
export function stuckOf(
  { goal, waitedUs }: ObservationOf<'cardStuck'>,
  nowUs: number,
  run: Waits,
  nameOfHost: (host: number) => string,
): Verdict {
  const waiting = [...run.open].filter(({ hold }) => hold === null);
  const span = `from ${seconds(nowUs - waitedUs)} to ${seconds(nowUs)}`;
  const evidence = [
    ...run.holds.filter(isInside).map(citingEntry),
    ...waiting.map((one) => citingWait(one, nowUs)),
  ];
  const { permits, kind, majoritySuffices } = run.terms;
  if (goal === 'all-permits')
    return {
      column: 'progress',
      rule: 'permit-lost',
      excuse: excuseForWaiting(waiting, run),
      message: `A permit stayed taken: ${permits} callers asked ${span}, but never were all of them inside.`,
      expected: side(`${permits} at once`, 'So many got in at once in the same run without the fault.'),
      observed: side('fewer', 'Nobody else was working, and every older lease had run out.'),
      evidence,
    };
  const away = run.troubles.all.flatMap(({ isOfServer, hosts }) => (isOfServer ? hosts : []));
  const hasServedOne = run.holds.some(({ enteredUs }) => enteredUs > nowUs - waitedUs);
  const failure =
    kind === 'barrier'
      ? 'no round of the barrier ended'
      : `${hasServedOne ? 'only one caller' : 'nobody'} got the lock`;
  return {
    column: 'progress',
    rule: 'needs-all-servers',
    excuse: majoritySuffices ? null : 'minority-away',
    message: `Without ${listed(away.map(nameOfHost))}, ${failure} ${span}.`,
    expected: side('callers get through', 'A majority of the servers was up, and all could reach it.'),
    observed: side(`${waiting.length} still waited`, `That was ${seconds(waitedUs)} later.`),
    evidence,
  };
}
