/** The runtime of ordinary programs, which `services()` runs. */
import type { Handlers } from '../../../properties/property.ts';
import { errorKey } from '../../../reports/result/call-errors.ts';
import {
  digestsOfFiles,
  forgetFiles,
  caughtRefusals,
  inUtc,
  outside,
  placingEmitters,
  takeRefusals,
  undoLatePatches,
  withPrograms,
} from '../../../sim/guest/index.ts';
import { protocols, withServers } from '../../../sim/servers/index.ts';
import { checkBlame } from './blame.ts';
import { checkNode } from './check-node.ts';
import { doubtsOf } from './doubts.ts';
import { collectEndedWorlds } from './ended-worlds.ts';
import { LaterListener } from './later-listener.ts';
import type { EndedRun, Reviewed, SystemRuntime, WorldReview } from './system-runtime.ts';
import { soughtInVain, statesOf, whyUnserved, withDetails, withReason } from './unserved.ts';
import { withValueInSentence } from './value-in-sentence.ts';

/** Programs load their packages on each host, and handle an event in about a quarter of a millisecond. */
const WORK_PER_HOST = 15_000;
const WORK_PER_EVENT = 300;

export const programRuntime: SystemRuntime = {
  // The timeouts of programs are right in a data centre whose clocks follow NTP. Only faults may break what
  // they rely on.
  conditions: {
    ratePpm: 100,
    offsetUs: 2_000,
    driftPpm: 1,
    disk: { tears: 'ends', writeBackUs: 30_000_000, freesSpace: true },
  },
  isAsynchronous: true,
  tracesRequests: true,
  isSlow: true,
  workOf: (hosts, events) => WORK_PER_HOST * hosts + WORK_PER_EVENT * events,
  aroundRun: (work) =>
    inUtc(() => {
      checkNode();
      collectEndedWorlds();
      return withServers(() => placingEmitters(() => withPrograms(work, protocols)));
    }),
  observer: outside,
  beginWorld,
  digestsOfFiles,
  reset: () => undoLatePatches().length > 0,
};

function beginWorld(listener: Handlers | undefined): WorldReview {
  // Errors of an earlier world do not count.
  takeRefusals();
  forgetFiles();
  const later = listener === undefined ? null : new LaterListener(listener);
  return {
    listener: later?.on,
    end(run) {
      later?.end();
      return review(run);
    },
  };
}

function review({ world, plan, findings, succeeded, count }: EndedRun): Reviewed {
  const refusals = takeRefusals();
  checkBlame(world.thrown);
  const hosts = plan.world.servers + plan.world.clients;
  const states = statesOf(world, hosts);
  const unserved = succeeded === 0 ? whyUnserved(states) : null;
  for (const [name, error] of states.flatMap((state) => Object.entries(state?.failing ?? {})))
    count('errors', errorKey(name, error));
  for (const { status, calls } of states.flatMap((state) => state?.onlyErrors ?? []))
    if (calls > 0) count('error-responses', `status ${status}`, calls);
  if (findings.length === 0)
    for (const text of soughtInVain(states.slice(0, plan.world.servers))) count('in-vain', text);
  if (findings.length === 0 && unserved === null)
    for (const state of states)
      if (state?.noLogin !== undefined)
        count('in-vain', `a client was locked out at the end: ${state.noLogin}`);
  const undecided = doubtsOf(findings, hosts, undoLatePatches());
  if (undecided.length > 0) return { findings: [], undecided, unserved, refusals };
  const explained = findings.map((found) =>
    withDetails(unserved === null ? found : withReason(found, unserved), caughtRefusals(refusals)),
  );
  return {
    findings: explained.map((found) => withValueInSentence(found, plan)),
    undecided,
    unserved,
    refusals,
  };
}
