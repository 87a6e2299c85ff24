/**
 * Clients that share the names of a barrier's participants, as a program does with its own restart: they take
 * names over, arrive, and take arrivals back. They do not wait for answers, so a withdrawal meets an arrival
 * that waits, and at times overtakes it.
 */
import { drawExponential } from '../../sim/random/distributions.ts';
import { LAST_CREATION, LAST_GENERATION } from '../engine/author/last-read.ts';
import type { ClientPlan, PlannedOperation, Workload } from '../engine/author/scenario.ts';
import { operationsMax } from '../engine/author/workload.ts';

const meanUs = 250_000;
/** With more clients than this, two of them have the same name. */
const names = 3;

export const takeOvers: Workload = {
  draw({ client, totalUs, random, common }): ClientPlan {
    const spec = [{}, { numerator: 2, denominator: 3 }, { timeoutUs: 1_500_000 }][common.below(3)];
    const of = { barrier: 'b', creation: LAST_CREATION };
    const member = { ...of, participant: `p${client % names}` };
    const takeOver = { f: 'takeOver', ...member };
    const arrive = { f: 'arrive', ...member, generation: LAST_GENERATION };
    const withdraw = { ...arrive, f: 'withdraw' };
    const create = { f: 'createBarrier', barrier: 'b', ...spec };
    const steps = [
      [create, takeOver],
      [takeOver, arrive],
      [arrive],
      [arrive],
      [arrive, withdraw],
      [{ ...arrive, cancelAfterUs: 1 }, withdraw],
      [{ f: 'reset', ...of, generation: LAST_GENERATION }],
    ] as const;
    const operations: PlannedOperation[] = [{ waitUs: 0, op: create }];
    for (let spentUs = 0; spentUs < totalUs && operations.length < operationsMax(totalUs);) {
      for (const op of steps[random.below(steps.length)] ?? []) {
        const waitUs = drawExponential(meanUs, random);
        spentUs += waitUs;
        operations.push({ waitUs, op });
      }
    }
    return { mode: 'open', operations };
  },
};
