/**
 * A semaphore: `acquire` takes permits, `release` returns them. Both answer `true`, or `false` without effect
 * if too few permits are left, or if the client does not hold that many (Hazelcast's semaphore, as Jepsen
 * tests it).
 */
import type { Model } from '../../model.ts';
import { wholeNumber } from '../../whole-number.ts';
import { answered, asked } from '../keyed.ts';
import { answersWhether, clientOf, demandClient, nameOfClient, ownedLock, type Owned } from './owned.ts';
import { yesOrNo } from './yes-or-no.ts';

/** `permits` is an integer of at least 1. Default: 1. */
export type SemaphoreOp = Owned & { readonly f: 'acquire' | 'release'; readonly permits?: number };

/** The permits of each client that holds any, ordered by name. */
export type SemaphoreState = readonly (readonly [client: string | number, permits: number])[];

/**
 * The model `semaphore` with another number of permits.
 *
 * @param permits in total, at least 1
 * @throws RangeError if that is not an integer of at least 1
 */
export function semaphoreOf(permits: number): Model<SemaphoreState, SemaphoreOp, boolean> {
  wholeNumber('permits', permits);
  const model: Model<SemaphoreState, SemaphoreOp, boolean> = {
    ...ownedLock('semaphore', demandOf),
    fitsClues: (clues) => answersWhether(clues) || clues.has('permits'),
    init: () => [],

    step(state, op, value) {
      const client = clientOf(op);
      const wanted = op.permits ?? 1;
      const held = state.find(([name]) => name === client)?.[1] ?? 0;
      const can = wanted <= (op.f === 'release' ? held : permits - heldInAll(state));
      if (value === false) return can ? null : state;
      if (!can || (value !== true && value !== undefined)) return null;
      return withHeld(state, client, op.f === 'release' ? held - wanted : held + wanted);
    },

    identity: (state) => state.map(([client, held]) => `${nameOfClient(client)}:${held}`).join(' '),

    responses: yesOrNo(() => model),
    describe(op, value) {
      const many = op.permits === undefined || op.permits === 1 ? '' : ` ${op.permits}`;
      return `${asked(op.f, op)}${many} by ${op.client}${answered(value)}`;
    },
    describeState(state) {
      const holders = state.map(([client, held]) => `${client} holds ${held}`);
      return [`${permits - heldInAll(state)} of ${permits} free`, ...holders].join(', ');
    },
  };
  return model;
}

/** The model `semaphore` with two permits, as in Jepsen's test of Hazelcast. */
export const semaphore = semaphoreOf(2);

function heldInAll(state: SemaphoreState): number {
  return state.reduce((sum, [, held]) => sum + held, 0);
}

function withHeld(state: SemaphoreState, client: string | number, held: number): SemaphoreState {
  const others = state.filter(([name]) => name !== client);
  if (held === 0) return others;
  return [...others, [client, held] as const].sort(([a], [b]) =>
    nameOfClient(a) < nameOfClient(b) ? -1 : 1,
  );
}

function demandOf(op: SemaphoreOp): string | null {
  const { permits } = op;
  if (permits !== undefined && (!Number.isSafeInteger(permits) || permits < 1)) {
    return 'The number of `permits` is a whole number of at least 1.';
  }
  return demandClient(op);
}
