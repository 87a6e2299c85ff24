/** Names the differences that a comparison has left out, so that the user can judge them. */
import { groupBy } from '../map-entries.ts';
import { isWritingRoute } from '../suspicions/writes.ts';
import { changesOutside, shownArea } from './areas.ts';
import { exemptionsOf, type Comparison } from './compare.ts';
import { isShortLived } from './items.ts';
import { countsOf } from './lost-counts.ts';
import type { Run } from './noise.ts';
import type { Outcome, Side } from './outcome.ts';

export interface LeftOut {
  /** `orders: background work wrote it meanwhile` */
  readonly text: string;
  /** Only a name or a time to live says that it does no harm. */
  readonly isGuess: boolean;
}

/** @param reference it explains the run together */
export function leftOutOf(
  comparison: Comparison,
  reference: Run,
  notMade: readonly Side[],
): readonly LeftOut[] {
  const { runs, together, orders } = comparison;
  const exempt = exemptionsOf(comparison, reference, notMade).flatMap(({ why, covers }) => {
    const areas = groupBy([...together.items, ...reference.items].filter(covers), ({ area }) => area);
    return [...areas.keys()].flatMap((area) => {
      const [own, other] = [together, reference].map((run) =>
        runs.viewOf(run).canonical(run.items.filter((item) => item.area === area && covers(item))),
      );
      return own === other ? [] : [`${shownArea(area)}: ${why}`];
    });
  });
  const { randomFields, guessedFields } = runs;
  const shownField = (field: string): string => shownArea(field).trim().replace(' ', '.');
  const random = [...randomFields].flatMap((field) =>
    guessedFields.includes(field) ? [] : [`${shownField(field)}: its values are chance`],
  );
  const longer = guessedFields.map(
    (field) => `${shownField(field)}: it is larger, but its name says that it is a duration`,
  );
  const serial = orders.map(({ outcome }) => outcome);
  const guesses =
    notMade.length > 0
      ? []
      : [...lostShortCounts(together.outcome, serial), ...furtherPosts(together.outcome, serial)];
  return [
    ...[...exempt, ...random].map((text) => ({ text, isGuess: false })),
    ...[...longer, ...guesses].map((text) => ({ text, isGuess: true })),
  ];
}

/** Both orders agree on such a count, and the run together has counted less. */
function lostShortCounts(together: Outcome, orders: readonly Outcome[]): readonly string[] {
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
    return isLost ? [`${shownArea(area)}: it has lost a count, but it expires within a minute`] : [];
  });
}

function furtherPosts(together: Outcome, orders: readonly Outcome[]): readonly string[] {
  const postsIn = ({ changes }: Outcome): readonly string[] =>
    changes.flatMap(({ kind, name }) =>
      kind === 'request' && isWritingRoute(name) && !changesOutside(name) ? [name] : [],
    );
  const countIn = (outcome: Outcome, name: string): number =>
    postsIn(outcome).filter((one) => one === name).length;
  return [...new Set(postsIn(together))]
    .filter((name) => orders.every((order) => countIn(together, name) > countIn(order, name)))
    .map((name) => `${name}: it was sent more often, but its path says that it only computes`);
}
