/**
 * Finds the limits of a system. Races show where the order of two requests matters: at the last seat, or the
 * last piece in stock. So a ladder repeats a request until it is refused.
 */
import assert from 'node:assert';
import { isAmong } from '../../../../properties/atomic/areas.ts';
import { Runs } from '../../../../properties/atomic/noise.ts';
import { responseIn, type DataChange, type Outcome } from '../../../../properties/atomic/outcome.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { Request } from '../plan/trial.ts';
import { fieldsOf, withFields } from '../requests/fields.ts';
import type { Operation, Sample } from '../requests/operations.ts';
import { otherValues, renewed } from '../requests/partners.ts';
import type { Lab, Script } from '../world/lab.ts';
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

/** The requests that have succeeded, and the one that was refused after them. */
export interface Climb {
  readonly done: readonly Request[];
  readonly status: string;
  readonly refused: Request;
}

const REPEATS_MAX = 120;
const STEPS_MAX = 400;
/** Each repeat that changes nothing but the memory of a program may need a fresh world later. */
const UNSEEN_REPEATS_MAX = 25;
const VARIED_MAX = 2;
/** A varied ladder has up to so many values, and fewer if its requests take many steps. */
const VALUES_LEAST = 4;
const VALUES_MAX = 12;
const VARIED_STEPS_MAX = 80;
const LADDER_US_MAX = 120_000_000;

export function laddersOf(
  { request, start, expected }: Sample,
  operation: Operation,
  all: readonly Operation[],
  roles: Roles,
): readonly Ladder[] {
  const common = {
    writes: expected.writes,
    usesMemory: operation.usesMemory,
    quietUs: operation.quickUs,
    roles,
  };
  const most = Math.min(
    expected.writes ? REPEATS_MAX : UNSEEN_REPEATS_MAX,
    Math.ceil(STEPS_MAX / Math.max(1, operation.steps)),
  );
  const repeats = Array.from({ length: most }, (_, i) => renewed(request, operation, i + 1));
  const values = Math.max(
    VALUES_LEAST,
    Math.min(VALUES_MAX, Math.ceil(VARIED_STEPS_MAX / Math.max(1, operation.steps))),
  );
  const varied = [...fieldsOf(request)]
    .filter(([name]) => !operation.unique.includes(name))
    .map(([name, value]) =>
      otherValues(name, value, start, operation, all)
        .slice(0, values)
        .map((other, i) => withFields(renewed(request, operation, i + 1), new Map([[name, other]]))),
    )
    .filter(({ length }) => length > 1)
    .slice(0, VARIED_MAX);
  return [repeats, ...varied].map((requests, i) => ({
    ...common,
    requests: [request, ...requests],
    isVaried: i > 0,
  }));
}

/** @returns null if there is no limit beyond the first request */
export function* climb(
  lab: Lab,
  { requests, isVaried, writes, usesMemory, quietUs, roles }: Ladder,
): Script<Climb | null> {
  const done: Request[] = [];
  const endUs = lab.nowUs + LADDER_US_MAX;
  let status = '';
  let refused: Request | null = null;
  for (const request of requests) {
    const before =
      done.length === 1 && writes && !isVaried && !usesMemory && lab.data.obstacle() === null
        ? lab.data.save()
        : null;
    const run = yield* sendAlone(lab, roles, request, quietUs);
    const changes = before?.changes(run.answeredMs);
    before?.release();
    const outcome = run.outcome([]);
    const response = responseIn(outcome, 0);
    const hasWritten = outcome.steps.some((step) => step.owner !== 'stray' && step.commits.length > 0);
    const isStep = response.result === 'succeeded' && (hasWritten || !writes);
    refused = isStep ? null : (refused ?? request);
    if (isStep) {
      ({ status } = response);
      done.push(request);
    }
    if (isStep && changes !== undefined && !changesData(run.outcome(changes), roles)) break;
    if ((!isStep && !isVaried) || lab.nowUs > endUs) break;
  }
  return refused === null || done.length < 2 ? null : { done, status, refused };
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
export function sampleAtLimit({ start, expected }: Sample, { done, status, refused }: Climb): Sample {
  const request = done.at(-1);
  assert(request !== undefined, 'a limit follows a success');
  return {
    start: { ...start, then: done.slice(0, -1) },
    request,
    refused,
    expected: { ...expected, status },
  };
}
