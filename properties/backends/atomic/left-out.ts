/** Names the differences that a comparison has left out, so that the user can check them. */
import { shownArea } from './areas.ts';
import { exemptionsOf, type Comparison } from './compare.ts';
import { isShortLived } from './items.ts';
import { countsOf } from './lost-counts.ts';
import type { Run } from './noise.ts';
import type { Outcome, Side } from './outcome.ts';

export interface LeftOut {
  /** Such as a route, a pair, a table or a column. */
  readonly subject: string;
  readonly reason: string;
  /** Nothing that was observed says that it does no harm, so the summary warns. */
  readonly isGuess?: true;
}

/** @param reference it explains the run together */
export function leftOutOf(
  comparison: Comparison,
  reference: Run,
  notMade: readonly Side[],
): readonly LeftOut[] {
  const { runs, together, orders } = comparison;
  const exempt = exemptionsOf(comparison, reference, notMade).flatMap(({ why, covers }) => {
    const areas = Map.groupBy([...together.items, ...reference.items].filter(covers), ({ area }) => area);
    return [...areas.keys()].flatMap((area) => {
      const [own, other] = [together, reference].map((run) =>
        runs.viewOf(run).canonical(run.items.filter((item) => item.area === area && covers(item))),
      );
      return own === other ? [] : [{ subject: shownArea(area), reason: why }];
    });
  });
  const shortLived = together.outcome.changes.filter(isShortLived);
  return [
    ...exempt,
    ...shortLived.map(({ area }) => ({ subject: shownArea(area), reason: 'it expires within a minute' })),
    ...[...runs.randomFields].map((field) => ({
      subject: shownArea(field).trim().replace(' ', '.'),
      reason: 'its values are random',
    })),
    ...(notMade.length > 0
      ? []
      : lostShortCounts(
          together.outcome,
          orders.map(({ outcome }) => outcome),
        )),
  ];
}

/** Both orders agree on such a count, and the run together has counted less. */
function lostShortCounts(together: Outcome, orders: readonly Outcome[]): readonly LeftOut[] {
  const countsIn = ({ changes }: Outcome): ReturnType<typeof countsOf> =>
    countsOf(changes.filter(isShortLived));
  const [first, ...others] = orders.map(countsIn);
  return [...countsIn(together)].flatMap(([label, { area, from, to }]) => {
    const wanted = first?.get(label);
    const isLost =
      wanted !== undefined &&
      others.length > 0 &&
      others.every((counts) => counts.get(label)?.to === wanted.to) &&
      Math.abs(to - from) < Math.abs(wanted.to - wanted.from);
    const reason = 'it has lost a count, but it expires within a minute';
    return isLost ? [{ subject: shownArea(area), reason, isGuess: true }] : [];
  });
}
