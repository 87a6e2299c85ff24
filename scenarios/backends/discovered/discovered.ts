/** A workload that asks the running application for its routes, fields, logins and roles. */
import { zeroCounts } from '../../../reports/result/counts/counters.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { showOperations } from '../../engine/run/phases.ts';
import type { Learner, Workload } from '../../programs/types.ts';
import { calls } from '../../programs/services/clients/calls.ts';
import { lazyWorkload } from '../../programs/services/clients/lazy-workload.ts';
import { noteSecretsOf } from './given-secrets.ts';
import { laterRoutesOf } from './later.ts';
import { learnRoutes } from './learn.ts';
import { drawsOf } from './load.ts';
import { checkDiscoveredOptions, type DiscoveredOptions } from './options.ts';
import type { Learnt } from './outcomes.ts';
import { walkOf } from './play/call-log.ts';
import { countersOf, operationsOf } from './summary.ts';

/** With more requests in the walk, the baseline runs would take minutes. */
const MANY_REQUESTS = 40;

/**
 * A workload that needs no document and no client. Before the first seed, it watches the program, and
 * searches for a request of each route that works. It signs users up and logs them in. If no request gives a
 * role or confirms an account, it changes that account in the simulated database, and says so.
 * @throws ScenarioError for invalid options. Runs throw CannotRun `UNSUPPORTED` for an unknown framework
 */
export function discovered(options: DiscoveredOptions = {}): Workload {
  checkDiscoveredOptions(options);
  const { thinkMs, perSecond, ...choices } = options;
  const pace = { ...(thinkMs !== undefined && { thinkMs }), ...(perSecond !== undefined && { perSecond }) };
  const make = (learner: Learner): Workload => {
    const learnt = learnRoutes(learner, choices);
    return { ...workloadOf(learnt, pace), later: laterRoutesOf(learnt, learner, choices) };
  };
  // A replay learns nothing, and yet it needs the secrets that its repro has masked.
  const forSystem = (learner: Learner): Workload => {
    noteSecretsOf(choices, learner.name);
    return lazyWorkload(make, undefined, learner);
  };
  return Object.assign(lazyWorkload(make), { forSystem });
}

function workloadOf(learnt: Learnt, pace: DiscoveredOptions): Workload {
  const { base, hasStarted, routes, frameworks, calls: walked, working, nowMs } = learnt;
  if (hasStarted && routes === 0)
    throw new CannotRun(
      'UNSUPPORTED',
      frameworks.length === 0
        ? `discovered() does not know the framework of ${base}. It knows Express, Fastify, Koa, Hono, hapi, NestJS, Next.js and GraphQL.`
        : `discovered() has found no route in ${frameworks.join(' and ')} at ${base}.`,
      "Record your API tests with npx stormglass record -- COMMAND, and write workload: recorded('./journeys.har').",
    );
  if (hasStarted) showOperations(operationsOf(learnt));
  const counters = hasStarted
    ? { ...countersOf(learnt), ...zeroCounts({ 'refused-reads': learnt.refusedReads ?? [] }) }
    : undefined;
  // The first start of the campaign then says what is wrong, if the system does not run.
  const draws = drawsOf(walked, nowMs);
  const load = calls(Object.keys(draws).length > 0 ? draws : { 'GET /': { base } }, pace);
  if (walked.length === 0) return { ...load, counters };
  return {
    ...load,
    counters,
    walk: walkOf(walked),
    hasLongCalls: walked.length > MANY_REQUESTS,
    ...(working.length > 0 && { requestsPerRound: walked.length }),
  };
}
