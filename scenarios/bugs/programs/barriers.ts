/** Mistakes of the object that `barrier` returns. */
import { ClientDriver } from '../../../core/host/client/client-driver.ts';
import { GroupBarrier } from '../../../core/host/client/group-barrier.ts';
import { madeUp, replaceMethod, type ClientBug } from './client-bug.ts';

export const cancelledArrivalCounts: ClientBug = {
  id: 'cancelled-arrival-counts',
  mistake: 'A cancelled arrival throws CANCELLED, but is not withdrawn from the barrier.',
  source: madeUp,
  breaks: ['client-arrivals-true'],
  scenarios: ['public-client'],
  plant() {
    const withdrawn = { outcome: 'ok', value: { withdrawn: true }, place: 0, session: 0, number: 0 } as const;
    replaceMethod(
      ClientDriver,
      'execute',
      (_, execute) => (operation) =>
        operation.f === 'withdraw' ? Promise.resolve(withdrawn) : execute(operation),
    );
  },
};

export const arrivalSignalIgnored: ClientBug = {
  id: 'arrival-signal-ignored',
  mistake: 'arrive() ignores the signal of its caller.',
  source: madeUp,
  breaks: ['client-calls-end'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      GroupBarrier,
      'arrive',
      (_, arrive) => (participant, options) =>
        arrive(participant, typeof options === 'object' ? options.waitMs : options),
    );
  },
};

export const generationNotAdvanced: ClientBug = {
  id: 'generation-not-advanced',
  mistake:
    'After its barrier has tripped, a participant arrives for the same generation again, and passes at once.',
  source: madeUp,
  breaks: ['client-arrivals-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(GroupBarrier, 'arrive', (barrier, arrive) => (...args) => {
      const { generation } = barrier;
      return arrive(...args).finally(() => (barrier.generation = generation));
    });
  },
};

export const takeOverIgnored: ClientBug = {
  id: 'take-over-ignored',
  mistake: 'register() ignores its option takeOver.',
  source: madeUp,
  breaks: ['client-arrivals-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(GroupBarrier, 'register', (_, register) => (participant) => register(participant));
  },
};

export const missingNamesNobody: ClientBug = {
  id: 'missing-names-nobody',
  mistake: 'missing() returns an empty list.',
  source: madeUp,
  breaks: ['client-arrivals-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      GroupBarrier,
      'missing',
      (_, missing) => (generation) => missing(generation).then(() => []),
    );
  },
};
