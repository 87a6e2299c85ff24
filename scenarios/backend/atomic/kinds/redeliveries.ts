/** Providers deliver a webhook at least once, so a second delivery of an event must change nothing more. */
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import { common } from '../../../../properties/atomic/areas.ts';
import { describeTwoSteps, nameOfPair, responseText } from '../../../../properties/atomic/findings.ts';
import type { Outcome } from '../../../../properties/atomic/outcome.ts';
import { doubledBy, isHarmful } from '../../../../properties/atomic/redelivery.ts';
import type { Row } from '../../../../properties/atomic/table.ts';
import { signaturesOf } from '../../services/signing.ts';
import * as cases from '../search/cases.ts';
import { textOf } from '../requests/fields.ts';
import type { Survey } from '../requests/operations.ts';
import * as pairs from '../search/pairs.ts';
import type { Case, Request } from '../plan/trial.ts';
import type { Asking, Judge, TrialKind } from '../search/kind.ts';

/** `read`: the areas that some step only reads. A counter that is only raised is not among them. */
type Redelivery = pairs.PairTrial<Case<Request> & { readonly read: readonly string[] }>;

/** After the likely pairs of requests. */
const RANK = 4.6;
const ofProvider = /stripe|hub-signature|shopify|svix|webhook|paddle|slack/;

const nameOf = (route: string): string => nameOfPair(route, 'its second delivery');

export const redeliveries: TrialKind<Redelivery> = {
  id: 'redeliveries',
  counter: 'atomic-pairs',

  list: (survey, settings) =>
    survey.operations.flatMap((operation) => {
      const name = nameOf(operation.name);
      const own = operation.samples
        .filter(({ request, expected }) => expected.writes && isWebhook(request))
        .filter(({ request }) => !pairs.isExcepted(name, [request], settings))
        .map((sample) => ({
          ...cases.caseOf(sample, [sample.request], [operation], survey),
          read: readIn(survey),
        }));
      const events = 2 * operation.events + cases.TRIAL_EVENTS;
      const { usesMemory } = operation;
      const listed = { name, cases: own, firstCases: own, usesMemory, rank: RANK, events, trialsPerCase: 2 };
      return own.length === 0 ? [] : { ...listed, isUrgent: true, depth: 'all' };
    }),

  *search(subject, judge, progress) {
    for (const given of subject.cases) {
      const schedule = pairs.ordered(0, 1);
      const trial: Redelivery = {
        kind: redeliveries.id,
        case: given,
        schedule,
        isOnOne: false,
        repeat: 0,
      };
      const outcome = yield trial;
      progress.hasVerdict ||= cases.isAsExpected(given, outcome);
      const rows = yield* compare(trial, outcome, judge);
      if (rows.length > 0) progress.suspects.push({ trial, isHarmful: isHarmful(rows, trial.case.read) });
      progress.left.delete(given);
    }
  },

  moves: pairs.movesOfRequests,

  *verdict(trial, outcome, judge) {
    const rows = yield* compare(trial, outcome, judge);
    if (rows.length === 0) return cases.passedIfWorking(trial.case, outcome);
    const request = cases.requestOf(trial.case, 0);
    const areas = rows.map(({ area }) => area);
    const writes = outcome.steps.filter(
      (step) => step.owner !== 'stray' && common([...step.writes, ...step.commits], areas).length > 0,
    );
    const [first] = writes;
    const again = writes.findLast(({ name }) => name === first?.name);
    const described = describeTwoSteps({
      rule: redeliveries.id,
      name: nameOf(request.route),
      route: request.route,
      message: `If the same event is delivered again, ${request.route} does its work a second time.`,
      cause: (line) => `Fails when the second delivery also writes${line}. Passes when the event comes once.`,
      requests: ['A', 'B'].map((name, side) => ({
        name,
        remark: '',
        text: textOf(request),
        response: responseText(outcome, side),
      })),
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
    return { state: 'found', described, isHarmful: isHarmful(rows, trial.case.read) };
  },

  variantOf: pairs.variantOfPair,
  aimOf: () => null,
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  isAccepted: ({ case: given }, settings) =>
    pairs.isExcepted(nameOf(cases.requestOf(given, 0).route), given.parties, settings),
};

function readIn({ operations, roles }: Survey): readonly string[] {
  const steps = operations.flatMap(({ statements }) => statements);
  return common(
    roles.read,
    steps.flatMap(({ reads, writes }) => (writes.length === 0 ? reads : [])),
  );
}

/** An API may sign its ordinary requests, too. A repeat of those is a new order. */
function isWebhook({ http, route }: Request): boolean {
  const headers = http?.headers ?? [];
  const signatures = signaturesOf(headers);
  if (signatures.some(({ header }) => ofProvider.test(header))) return true;
  const isSigned = signatures.length > 0 || headers.some(([name]) => /signature|hmac/.test(name));
  return isSigned && (/hook/i.test(route) || headers.some(([name]) => isIdempotencyHeader(name)));
}

function* compare(trial: Redelivery, twice: Outcome, judge: Judge): Asking<Redelivery, readonly Row[]> {
  const once = yield { ...trial, schedule: pairs.ordered(0) };
  return doubledBy(once, twice, judge.roles, judge.settings.exceptsData);
}
