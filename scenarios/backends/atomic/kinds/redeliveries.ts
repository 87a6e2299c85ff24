/** Providers deliver a webhook at least once, so a second delivery of an event must change nothing more. */
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import {
  describeTwoSteps,
  nameOfPair,
  unreadWords,
} from '../../../../properties/backends/atomic/findings.ts';
import { doubledBy } from '../../../../properties/backends/atomic/redelivery.ts';
import { isNamedAsWebhook } from '../../../../properties/programs/requests/name-hints.ts';
import { signaturesOf } from '../../../programs/services/clients/signing.ts';
import type { Case, Request } from '../plan/trial.ts';
import { fieldsOf, unknownHeadersOf, USER } from '../requests/fields.ts';
import { exampleOf, type Operation, type Survey } from '../requests/operations.ts';
import { isDigest } from '../requests/users.ts';
import * as cases from '../search/cases.ts';
import type { TrialKind } from '../search/kind.ts';
import * as pairs from '../search/pairs.ts';
import { RANKS } from '../search/ranks.ts';

interface RedeliveryCase extends Case<Request> {
  /** The areas that some step only reads. A counter that is only raised is not among them. */
  readonly read: readonly string[];
  /** It may as well be an ordinary request, whose repeat is a new order. */
  readonly mayBeOrdinary?: true;
}

type Redelivery = pairs.PairTrial<RedeliveryCase>;

const nameOf = (route: string): string => nameOfPair(route, 'its second delivery');

export const redeliveries: TrialKind<Redelivery> = {
  id: 'redeliveries',
  nameOf: (given) => nameOf(cases.requestOf(given, 0).route),

  list: (survey) =>
    survey.operations.flatMap((operation) => {
      const own = operation.samples
        .filter(({ request, expected }) => expected.writes && mayBeSigned(request, operation, survey))
        .map((sample): RedeliveryCase => ({
          ...cases.caseOf(sample, [sample.request], [operation], survey),
          read: readIn(survey),
          ...(!followsConvention(sample.request, operation) && { mayBeOrdinary: true }),
        }));
      const { name, usesMemory, events } = operation;
      return own.length === 0
        ? []
        : cases.listed(nameOf(name), own, {
            rank: RANKS.redeliveries,
            usesMemory,
            events: 2 * events,
            trialsPerCase: 2,
          });
    }),

  *trialsOf(given) {
    return [{ kind: redeliveries.id, case: given, schedule: pairs.ordered(0, 1), isOnOne: false, repeat: 0 }];
  },

  moves: pairs.movesOfRequests,

  *verdict(trial, outcome, { roles, settings }) {
    const { read, mayBeOrdinary = false } = trial.case;
    const once = yield { ...trial, schedule: pairs.ordered(0) };
    const doubled = doubledBy(once, outcome, read, roles, settings.exceptsData);
    const rows = mayBeOrdinary ? doubled.harmful : doubled.rows;
    if (rows.length === 0) return cases.passedIfWorking(trial.case, outcome);
    const request = cases.requestOf(trial.case, 0);
    const areas = rows.map(({ area }) => area);
    const writes = outcome.steps.filter(
      (step) => step.owner !== 'stray' && common([...step.writes, ...step.commits], areas).length > 0,
    );
    const [first] = writes;
    const again = writes.findLast(({ name }) => name === first?.name);
    const unread = doubled.isUnread === true ? ` ${unreadWords('that data', roles.unknownReaders)}` : '';
    const described = describeTwoSteps({
      rule: redeliveries.id,
      name: nameOf(request.route),
      route: request.route,
      message: `If the same event is delivered again, ${request.route} does its work a second time.${unread}${mayBeOrdinary ? ' That does harm only if it is a webhook.' : ''}`,
      cause: (line) => `Fails when the second delivery also writes${line}. Passes when the event comes once.`,
      requests: cases.shownAsPair([request, request], outcome),
      steps:
        first === undefined || again === undefined
          ? []
          : [
              ['A writes', first],
              ['Then B writes', again],
            ],
      areApart: true,
      outcome,
      runs: ['twice', 'once', 'before'],
      rows,
    });
    return { state: 'found', described, isHarmful: doubled.harmful.length > 0 && !mayBeOrdinary };
  },

  variantOf: pairs.variantOfPair,
};

function readIn({ operations, roles }: Survey): readonly string[] {
  const steps = operations.flatMap(({ statements }) => statements);
  return common(
    roles.read,
    steps.flatMap(({ reads, writes }) => (writes.length === 0 ? reads : [])),
  );
}

/** A signature is a digest that varies, or it stands in place of a login in a header that few routes have. */
function mayBeSigned(request: Request, operation: Operation, { operations }: Survey): boolean {
  const isOfFew = (header: string): boolean =>
    operations.filter((other) => unknownHeadersOf(exampleOf(other)).some(([name]) => name === header))
      .length <= Math.max(1, operations.length / 2);
  const hasUser = fieldsOf(request).has(USER);
  return (
    signaturesOf(request.http?.headers ?? []).length > 0 ||
    unknownHeadersOf(request).some(
      ([name, value]) => (isDigest(value) && varies(name, operation)) || (!hasUser && isOfFew(name)),
    )
  );
}

/** No run shows that a sender repeats its requests. Only the conventions of providers say so. */
function followsConvention({ http, route }: Request, operation: Operation): boolean {
  const signed = signaturesOf(http?.headers ?? []).map(({ header }) => header);
  const names = http?.headers.map(([name]) => name) ?? [];
  const ofDelivery = [...signed, ...names.filter((name) => varies(name, operation))];
  return isNamedAsWebhook(route, ofDelivery) || names.some(isIdempotencyHeader);
}

function varies(header: string, { instances }: Operation): boolean {
  return new Set(instances.map(({ request }) => new Map(request.http?.headers).get(header))).size > 1;
}
