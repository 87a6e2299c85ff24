/** Repeats a request until it is refused (a *ladder*), because races show at limits such as the last seat. */
import assert from 'node:assert';
import { isAmong } from '../../../../properties/backends/atomic/areas.ts';
import { Runs } from '../../../../properties/backends/atomic/noise.ts';
import type { DataChange, Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { causedSteps, hasSucceeded, responseIn } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import type { Request } from '../plan/trial.ts';
import { fieldsOf, withFields } from '../requests/fields.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import { otherValues, PARTNER_NUMBER, renewed } from '../requests/partners.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { waitOrThrow } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';

export interface Ladder {
  readonly requests: readonly Request[];
  /** One field takes other values. A refusal may then be about its value, so the ladder goes on. */
  readonly isVaried: boolean;
  /** False: its requests change nothing that a trial can see. */
  readonly writes: boolean;
  readonly usesMemory: boolean;
  readonly quietUs: number;
  readonly roles: Roles;
}

/**
 * `done`: the requests that have succeeded. `gave up`: they were the last of the ladder, or its time is over.
 */
export type Climb =
  | { readonly end: 'no limit' }
  | { readonly end: 'gave up'; readonly done: readonly Request[] }
  | {
      readonly end: 'limit';
      readonly done: readonly Request[];
      readonly status: string;
      readonly refused: Request;
    };

/** A request of so many steps counts as one. */
export const STEPS_PER_REQUEST = 10 / 3;
/**
 * A repeat that changes nothing but the memory of a program is so much more expensive: it may need a fresh
 * world.
 */
const COST_OF_UNSEEN = 4.8;
/** A field is varied at least this share of its cap, however many steps its requests take. */
const COST_OF_VALUE_MAX = 3;
const REQUEST_US_MAX = 1_000_000;

export function laddersOf(
  { request, start, expected }: Sample,
  operation: Operation,
  { operations, roles }: Survey,
  leftOut: LeftOutLog,
): readonly Ladder[] {
  const { name, unique, usesMemory, quickUs: quietUs } = operation;
  const cost = Math.max(1, operation.steps / STEPS_PER_REQUEST);
  const repeats = repeatsOf(
    request,
    operation,
    leftOut.most('repeats', Math.max(cost, expected.writes ? 1 : COST_OF_UNSEEN)),
  );
  const varied = [...fieldsOf(request)]
    .filter(([field]) => !unique.includes(field))
    .map(([field, value]) => ({ field, values: otherValues(field, value, start, operation, operations) }))
    .filter(({ values }) => values.length > 1);
  const further = leftOut
    .take('variedFields', name, varied)
    .map(({ field, values }) =>
      leftOut
        .take('variedValues', name, values, Math.min(COST_OF_VALUE_MAX, Math.max(1, cost / 2)))
        .map((value, i) => withFields(renewed(request, operation, i + 1), new Map([[field, value]]))),
    );
  const shared = { writes: expected.writes, usesMemory, quietUs, roles };
  return [repeats, ...further].map((requests, i) => ({
    ...shared,
    requests: [request, ...requests],
    isVaried: i > 0,
  }));
}

export function repeatsOf(
  request: Request,
  operation: Pick<Operation, 'unique'>,
  length: number,
): readonly Request[] {
  return Array.from({ length }, (_, i) => renewed(request, operation, i + (i + 1 < PARTNER_NUMBER ? 1 : 2)));
}

export function* climb(harness: TrialHarness, ladder: Ladder): Script<Climb> {
  const { requests, isVaried, writes, usesMemory, roles } = ladder;
  const done: Request[] = [];
  const endUs = harness.nowUs + Math.max(harness.leftOut.most('repeats'), requests.length) * REQUEST_US_MAX;
  let status = '';
  let refused: Request | null = null;
  for (const request of requests) {
    const looksAtData = done.length === 1 && writes && !isVaried && !usesMemory;
    const { isStep, outcome } = yield* stepUp(harness, ladder, request, looksAtData);
    refused = isStep ? null : (refused ?? request);
    if (isStep) {
      ({ status } = responseIn(outcome, 0));
      done.push(request);
    }
    if (isStep && looksAtData && !changesData(outcome, roles)) return { end: 'no limit' };
    if ((!isStep && !isVaried) || harness.nowUs > endUs) break;
  }
  if (refused === null) return isVaried ? { end: 'no limit' } : { end: 'gave up', done };
  return done.length < 2 ? { end: 'no limit' } : { end: 'limit', done, status, refused };
}

/** `isStep`: the request has succeeded, and has written. @throws Obstacle */
export function* stepUp(
  harness: TrialHarness,
  { roles, quietUs, writes }: Ladder,
  request: Request,
  looksAtData = false,
): Script<{ readonly isStep: boolean; readonly outcome: Outcome }> {
  if (looksAtData) yield* waitOrThrow(harness, () => harness.data.obstacle());
  const before = looksAtData ? harness.data.save() : null;
  const run = yield* sendAlone(harness, roles, request, quietUs);
  const outcome = run.outcome(before?.changes(run.answeredMs) ?? []);
  before?.release();
  return {
    isStep: hasSucceeded(outcome, 0) && (!writes || areasIn(causedSteps(outcome), 'commits').length > 0),
    outcome,
  };
}

/** A repeat that changes only times and logs comes no closer to a limit. */
function changesData(outcome: Outcome, { read }: Roles): boolean {
  const runs = new Runs([], () => false);
  const run = runs.add(outcome);
  const isKey = ({ kind }: DataChange): boolean => kind === 'key';
  return (
    outcome.changes.some(isKey) ||
    run.items.some((item) => isAmong(item.area, read) && runs.viewOf(run).tells(item))
  );
}

/** The state before the last success. */
export function sampleAtLimit(
  { start, expected }: Sample,
  { done, status, refused }: Climb & { end: 'limit' },
): Sample {
  const request = done.at(-1);
  assert(request !== undefined, 'a limit follows a success');
  return {
    start: { ...start, then: done.slice(0, -1) },
    request,
    refused,
    expected: { ...expected, status },
  };
}
