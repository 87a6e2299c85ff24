/** The checkers that a scenario of the catalogue gets for what it does, even if it does not list them. */
import { GIVE_UP_US } from '../../properties/raft/timings.ts';
import { keepsMoving } from '../../properties/liveness/keeps-moving.ts';
import { waitsEnd } from '../../properties/liveness/waits-end.ts';
import { progressWithTimeForClients } from '../../properties/liveness/progress.ts';
import type { Property } from '../../properties/property.ts';
import { caughtUpFirst } from '../../properties/raft/members/caught-up-first.ts';
import { commitsAcknowledged } from '../../properties/raft/commits-acknowledged.ts';
import { deadWaiterPassedOver } from '../../properties/locks/dead-waiter-passed-over.ts';
import { barrierNotLate } from '../../properties/barriers/barrier-not-late.ts';
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { fifoGrants } from '../../properties/locks/fifo-grants.ts';
import { givenUpTakenBack } from '../../properties/locks/given-up-taken-back.ts';
import { sessionKept } from '../../properties/sessions/session-kept.ts';
import { waitNotEarly } from '../../properties/locks/wait-not-early.ts';
import { readsConfirmed } from '../../properties/raft/reads-confirmed.ts';
import { repairAbstains } from '../../properties/raft/repair-abstains.ts';
import { replicationAdvances } from '../../properties/raft/replication/replication-advances.ts';
import { reportedAtEnd } from '../../properties/raft/reported-at-end.ts';
import { invariantsHold, recoveryRehearsed } from '../../properties/raft/self-checks.ts';
import { votersWait } from '../../properties/raft/voters-wait.ts';
import type { Scenario } from '../engine/author/scenario.ts';

/** If clients come to harm by the broken rule, that finding says more. */
function reportingAtEnd(property: Property): Property {
  return {
    ...property,
    watch: (context) => reportedAtEnd(context, (fail) => property.watch({ ...context, fail }).on),
  };
}

export function impliedCheckers(scenario: Scenario): readonly Property[] {
  const { properties, faults, spec, goals } = scenario;
  const heals = spec?.healMs !== undefined;
  const transfers = goals.some(({ name }) => name === 'leadership-transferred');
  const damages = faults.some((fault) => fault.damages === true);
  const implied = [
    ...(heals ? [progressWithTimeForClients(GIVE_UP_US)] : []),
    // Where sessions must end in time, they must not end without a cause, either.
    ...(properties.includes(deadlineNotLate) ? [sessionKept] : []),
    ...(properties.includes(fifoGrants) || properties.includes(barrierNotLate) ? [waitsEnd] : []),
    ...(properties.includes(waitNotEarly) ? [deadWaiterPassedOver] : []),
    ...(properties.includes(fifoGrants) ? [givenUpTakenBack] : []),
    ...(transfers ? [reportingAtEnd(caughtUpFirst)] : []),
    ...(damages ? [reportingAtEnd(repairAbstains)] : []),
    replicationAdvances,
    commitsAcknowledged,
    votersWait,
    readsConfirmed,
    keepsMoving,
    invariantsHold,
    recoveryRehearsed,
  ];
  return implied.filter(({ id }) => !properties.some((listed) => listed.id === id));
}
