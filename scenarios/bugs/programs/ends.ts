/** Mistakes of `close` and `leave`. */
import { ClientDriver } from '../../../core/host/client/client-driver.ts';
import { GroupClient } from '../../../core/host/client/client-promise.ts';
import { HeldLocks } from '../../../core/host/client/held.ts';
import { madeUp, replaceGetter, replaceMethod, type ClientBug } from './client-bug.ts';

export const leaveKeepsSession: ClientBug = {
  id: 'leave-keeps-session',
  mistake: 'leave() returns without ending the session, so the successor must wait for that to expire.',
  source: madeUp,
  breaks: ['client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceGetter(ClientDriver, 'usesSession', () => false);
  },
};

export const leaveAbortsNothing: ClientBug = {
  id: 'leave-aborts-nothing',
  mistake: 'leave() waits for the work under locks, but does not abort its signals.',
  source: madeUp,
  breaks: ['client-signal-first', 'client-ends-clean', 'client-locks-wanted'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLocks, 'cancelAll', () => () => new Promise(() => {}));
  },
};

export const leaveOvertakesWork: ClientBug = {
  id: 'leave-overtakes-work',
  mistake: 'leave() ends the session, and with it the locks, while the work under them still runs.',
  source: madeUp,
  breaks: ['client-signal-first', 'client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLocks, 'cancelAll', (_, cancelAll) => async (reason) => void cancelAll(reason));
    replaceGetter(HeldLocks, 'locksAtWork', () => []);
  },
};

export const closeOvertakesWork: ClientBug = {
  id: 'close-overtakes-work',
  mistake: 'close() ends the session, and with it the locks, while the work under them still runs.',
  source: madeUp,
  breaks: ['client-signal-first'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLocks, 'close', (locks, close) => () => {
      close();
      locks.hasLeftWork = false;
    });
  },
};

export const closeAbortsNothing: ClientBug = {
  id: 'close-aborts-nothing',
  mistake: 'close() neither aborts the signals of work under locks, nor ends the waits for locks.',
  source: madeUp,
  breaks: ['client-signal-first', 'client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLocks, 'close', (locks) => () => {
      locks.hasLeftWork = true;
    });
  },
};

export const closedClientTakesCalls: ClientBug = {
  id: 'closed-client-takes-calls',
  mistake: 'A client that has ended accepts new calls, which then wait for ever.',
  source: madeUp,
  breaks: ['client-ends-clean', 'client-watches-exact', 'client-observers-exact'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(ClientDriver, 'requireOpen', () => () => {});
  },
};

export const closeKeepsKeys: ClientBug = {
  id: 'close-keeps-keys',
  mistake: 'close() never ends the session, so its ephemeral keys stay until that expires.',
  source: madeUp,
  breaks: ['client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLocks, 'close', (locks, close) => () => {
      close();
      locks.hasLeftWork = true;
    });
  },
};

export const leaveIgnoresLimit: ClientBug = {
  id: 'leave-ignores-limit',
  mistake: 'leave() waits for the work under locks for as long as it takes.',
  source: madeUp,
  breaks: ['client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(GroupClient, 'leave', (_, leave) => () => leave({ waitMs: Infinity }));
  },
};
