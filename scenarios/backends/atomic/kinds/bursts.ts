/** Tests that a counter, such as a rate limiter's, misses none of several equal requests sent at once. */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { describeTwoSteps, nameOfPair } from '../../../../properties/backends/atomic/findings.ts';
import { lostCounts } from '../../../../properties/backends/atomic/lost-counts.ts';
import { hasSucceeded, type Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Row } from '../../../../properties/backends/atomic/table.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Case, Request, Trial } from '../plan/trial.ts';
import { exampleOf, isSafe } from '../requests/operations.ts';
import { renewed } from '../requests/partners.ts';
import * as cases from '../search/cases.ts';
import type { Asking, TrialChecker, TrialKind } from '../search/kind.ts';
import type { Move } from '../world/moves.ts';
import { RANKS } from '../search/ranks.ts';

/** Each run begins with the first participant, which makes the counter. */
type BurstTrial = Trial<Case<Request>, 'one' | 'serial' | 'burst'>;

/** Below the limits that programs have for logins. */
const BURST = 3;
const GATHER_US = 30_000;

const nameOf = (given: Case<Request>): string => nameOfPair(cases.requestOf(given, 0).route, 'a burst');

export const bursts: TrialKind<BurstTrial> = {
  id: 'bursts',

  nameOf,

  list(survey) {
    const counting = survey.operations
      .filter(({ traits }) => traits?.counter !== undefined)
      .sort((a, b) => Number(isSafe(exampleOf(b))) - Number(isSafe(exampleOf(a))));
    // Middleware counts for many routes. A read can be repeated best.
    return firstOfEach(counting, ({ traits }) => traits?.counter).flatMap((operation) => {
      const sample = cases.anySampleOf(operation);
      if (sample?.request.http === undefined) return [];
      const others = Array.from({ length: BURST }, (_, i) => renewed(sample.request, operation, i + 1));
      const given = cases.caseOf(sample, others, [operation], survey);
      return cases.listed(nameOf(given), [given], {
        rank: RANKS.bursts,
        events: BURST * operation.events,
        trialsPerCase: 3,
      });
    });
  },

  *trialsOf(given) {
    const trial: BurstTrial = { kind: bursts.id, case: given, schedule: 'burst', isOnOne: true, repeat: 0 };
    return hasSucceeded(yield trial, 0) ? [trial] : [];
  },

  moves({ case: { parties }, schedule }) {
    const sends = parties.map((request, side): Move => ({ type: 'send', side, request }));
    const wait: Move = { type: 'script', script: (run) => run.waitForResponses() };
    if (schedule !== 'burst')
      return sends.slice(0, schedule === 'one' ? 1 : undefined).flatMap((send) => [send, wait]);
    // The connection of the counter stands still until all requests have asked it.
    const gather: Move = {
      type: 'script',
      *script(run, { harness }) {
        const connections = new Set(
          run.steps.flatMap(({ owner, keys, connection }) =>
            owner === 0 && keys.length > 0 ? [connection] : [],
          ),
        );
        for (const connection of connections) harness.steering.delay(connection, true);
        for (const [side, request] of parties.entries()) if (side > 0) run.send(side, request);
        yield* harness.sleep(GATHER_US);
        for (const connection of connections) harness.steering.delay(connection, false);
      },
    };
    return [...sends.slice(0, 1), wait, gather];
  },

  *verdict(trial, outcome, check) {
    const rows = yield* compare(trial, outcome, check);
    if (rows.length === 0) return cases.passedIfLoggedIn(outcome);
    const request = cases.requestOf(trial.case, 0);
    const areas = rows.map(({ area }) => area);
    const write = outcome.steps.findLast(
      ({ owner, commits }) => owner !== 'stray' && common(commits, areas).length > 0,
    );
    const read = outcome.steps.findLast(
      ({ owner, commits, reads, takenUs }) =>
        owner === write?.owner &&
        commits.length === 0 &&
        takenUs <= write.takenUs &&
        common(reads, areas).length > 0,
    );
    const described = describeTwoSteps({
      rule: bursts.id,
      name: nameOf(trial.case),
      route: request.route,
      message: `${BURST} requests ${request.route} at once on one replica all succeed, but a counter misses some of them.`,
      cause: (first) =>
        `Fails when they read the counter${first} before one has written it. Passes when they come one by one.`,
      requests: cases.shownAlone(request),
      steps:
        write === undefined
          ? []
          : [
              ['Each reads', read ?? write],
              ['Then each writes', write],
            ],
      pointsAtSecond: true,
      outcome,
      runs: ['at once', 'one by one', 'before'],
      rows,
    });
    return { state: 'found', described, isHarmful: true };
  },

  variantOf: (schedule) => ['burst', 'serial', 'one'].indexOf(schedule),
};

/** A count that depends on time or on chance differs in a repeat. */
function* compare(
  trial: BurstTrial,
  burst: Outcome,
  { settings }: TrialChecker,
): Asking<BurstTrial, readonly Row[]> {
  const single = yield { ...trial, schedule: 'one' };
  const rows = lostCounts(
    { single, serial: yield { ...trial, schedule: 'serial' }, burst },
    settings.exceptsData,
  );
  if (rows.length === 0) return rows;
  const again = lostCounts(
    { single, serial: yield { ...trial, schedule: 'serial', repeat: 1 }, burst },
    settings.exceptsData,
  );
  return rows.filter(({ label, cells }) =>
    again.some((row) => row.label === label && row.cells.join() === cells.join()),
  );
}
