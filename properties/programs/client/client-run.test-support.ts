/** Steps that write down a run of one client by hand. Its id is 1, and its session is 7. */
import type { ObservedRun } from '../../observed-run.test-support.ts';
import { SESSION_TTL_US, type CallArguments, type ClientNotes, type Method } from './notes.ts';

type Step = (run: ObservedRun) => unknown;

/** The first host after three servers. */
export const HOST = 3;

export const noted =
  <Name extends keyof ClientNotes>(name: Name, fields: ClientNotes[Name]): Step =>
  (run) =>
    run.see(HOST, { kind: 'recorded', name, fields, number: 1, program: 1 });

/** A replica applies the entry at `index`. */
export const logged =
  (index: number, kind: string, fields: object): Step =>
  (run) =>
    run.see(0, { kind: 'inGroup', group: 'core', observation: { kind, index, ...fields } });

/** Time passes, and the checkers look at their deadlines before and after. */
export const after =
  (seconds: number): Step =>
  (run) => {
    for (const us of [110_000, seconds * 1_000_000]) logged(0, 'committed', {})(run.wait(us));
  };

/** The group has long had a leader, and the client has a connection and a session. */
export const connected: Step = (run) => {
  const steps = [
    logged(0, 'leaderElected', {}),
    after(5),
    noted('clientCreated', { client: 1, giveUpMs: 5_000 }),
    noted('callback', { client: 1, name: 'onConnected' }),
    logged(7, 'sessionOpened', { session: 7, ttlUs: SESSION_TTL_US + 1 }),
    logged(7, 'applied', { session: 7, number: 1 }),
  ];
  for (const step of steps) step(run);
};

/** The id of the call is the name of its method. */
export const began = (method: Method, args: CallArguments = {}): Step =>
  noted('callBegan', { client: 1, call: method, method, ...args });

export const ended = (call: Method, end: Omit<ClientNotes['callEnded'], 'call'> = {}): Step =>
  noted('callEnded', { call, ...end });

/** The client gets the lock `door`, with token 8 and a lease of 4 s. */
export const granted: Step = logged(8, 'lockGranted', {
  lock: 'door',
  token: 8,
  holder: 'h1 ada',
  session: 7,
  number: 1,
  ttlUs: 4_000_000,
});
