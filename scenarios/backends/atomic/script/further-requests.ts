/** For `show --emit script`: chooses requests beyond the repro's, such as reads that show the race's harm. */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { exampleOf, mayWrite, type Operation, type Survey } from '../requests/operations.ts';
import { distanceOf, partnersOfOtherOperation } from '../requests/partners.ts';
import type { Case, Request } from '../plan/trial.ts';

export interface FurtherRequests {
  /** They read what the pair writes. */
  readonly reads: readonly Request[];
  /** Each list has one route, which writes the same data as the pair. */
  readonly undos: readonly (readonly Request[])[];
  /** They only read, and make the application connect to its database. */
  readonly probes: readonly Request[];
}

const ROUTES_MAX = 5;

export function furtherRequestsOf(
  { start, parties, expected }: Case<Request>,
  survey: Survey,
): FurtherRequests {
  const all = survey.operations.filter((one) => exampleOf(one).http?.version === 1);
  const own = parties.flatMap((request) => {
    const operation = all.find((one) => exampleOf(one).route === request.route);
    return operation === undefined ? [] : [{ request, operation }];
  });
  const written = own
    .flatMap(({ operation }) => operation.writes)
    .filter((area) => survey.roles.read.includes(area));
  const forSameRows = (other: Operation): readonly Request[] =>
    firstOfEach(
      own.flatMap(({ request, operation }) =>
        partnersOfOtherOperation({ start, request, expected }, operation, other, survey.operations).slice(
          0,
          1,
        ),
      ),
      (request) => JSON.stringify(request.http),
    );
  const others = all.filter(
    (one) =>
      own.every(({ operation }) => operation !== one) &&
      one.instances.some(({ hasSucceeded }) => hasSucceeded),
  );
  const using = (use: 'reads' | 'writes', some: readonly Operation[]): readonly (readonly Request[])[] =>
    some
      .filter((one) => common(one[use], written).length > 0)
      .sort((a, b) => a[use].length - b[use].length)
      .slice(0, ROUTES_MAX)
      .map(forSameRows);
  const safe = others.filter((one) => !mayWrite(one));
  // A route may read through a view, or a function of the database.
  const ofSameThings = safe
    .filter((one) => /[*{]/.test(one.name) && common(one.reads, written).length === 0)
    .flatMap((one) =>
      forSameRows(one).filter((read) => own.some(({ request }) => distanceOf(request, read, one) === 0)),
    );
  return {
    reads: [...using('reads', safe).flat(), ...ofSameThings.slice(0, ROUTES_MAX)],
    undos: using('writes', others.filter(mayWrite)),
    probes: safe.filter(({ reads, writes }) => reads.length > 0 && writes.length === 0).map(exampleOf),
  };
}
