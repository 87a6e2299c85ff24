/** Logs a user in again during a race test, because tokens may expire when the test moves the clocks. */
import type { Resent } from '../../../programs/services/clients/resend.ts';
import type { Request } from '../plan/trial.ts';
import { withNewTokens, type Login } from '../requests/users.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { opOf } from '../world/trial-run.ts';

const LOGIN_US_MAX = 10_000_000;

/** @returns a function that gives a request the new tokens */
export function* logInAgain(harness: TrialHarness, login: Login): Script<(request: Request) => Request> {
  const { request } = login;
  if (request.http === undefined) return (other) => other;
  const http = { ...request.http, wantsCookies: true };
  const call = harness.call(request.client, opOf({ ...request, http }, harness.hosts));
  yield* harness.until(() => call.end !== null, LOGIN_US_MAX);
  const response = (call.end?.value as Resent | undefined)?.body ?? '';
  return (other) => withNewTokens(other, login, response);
}
