/** Learns whether a custom HTTP header identifies the user, for example by resending with another value. */
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import { responseIn } from '../../../../properties/backends/atomic/outcome.ts';
import type { Background } from '../../../../properties/backends/atomic/roles.ts';
import { mayNameUser } from '../../../../properties/programs/requests/name-hints.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { timeless } from '../../../../properties/backends/warnings/writes.ts';
import type { HeaderRoles } from '../plan/trial.ts';
import { customHeadersOf, fieldsOf, formatHttpRequest, USER, withFields } from '../requests/fields.ts';
import { isDigest, tokensIn } from '../requests/users.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { restore } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import { ownStepsIn } from './prober.ts';
import type { Logged } from './walk-log.ts';

interface Use {
  readonly name: string;
  readonly value: string;
  readonly logged: Logged;
}

/** Undefined: the walk has no custom header. @throws Obstacle */
export function* learnHeaders(
  harness: TrialHarness,
  background: Background,
  all: readonly Logged[],
): Script<HeaderRoles | undefined> {
  const uses = all.flatMap((logged) =>
    customHeadersOf(logged.request).map(([name, value]) => ({ name, value, logged })),
  );
  const roles = { users: [] as string[], ids: [] as string[] };
  for (const [name, own] of Map.groupBy(uses, (use) => use.name)) {
    const role = isIdempotencyHeader(name) ? 'ids' : roleByValues(own, all);
    if (role === 'users' || role === 'ids') roles[role].push(name);
    else if (role === 'varies' && (mayNameUser(name) || (yield* matters(harness, background, own))))
      roles.users.push(name);
    else if (role === 'varies')
      harness.leftOut.add({
        subject: `the header ${name}`,
        reason: 'it changes no response and no step, so it does not identify a user',
      });
  }
  return uses.length === 0 ? undefined : roles;
}

function roleByValues(uses: readonly Use[], all: readonly Logged[]): keyof HeaderRoles | 'varies' | 'other' {
  const isGiven = ({ value, logged }: Use): boolean =>
    tokensIn(value).some((token) =>
      all.slice(0, all.indexOf(logged)).some(({ got = '' }) => got.includes(token)),
    );
  if (uses.slice(0, 1).some(isGiven)) return 'users';
  const values = new Set(uses.map(({ value }) => value)).size;
  const contents = new Set(uses.map(({ logged }) => formatHttpRequest(logged.request))).size;
  const isSignature =
    uses.every(({ value }) => isDigest(value)) && (values === uses.length || values === contents);
  if (isSignature || values === 1) return 'other';
  // The id of a delivery changes what a request does, too. So no probe tells it from a new user in each call.
  return values === uses.length && !uses.some(({ name }) => mayNameUser(name)) ? 'ids' : 'varies';
}

/** Whether a request does or sees something else with another value of the walk. */
function* matters(harness: TrialHarness, background: Background, uses: readonly Use[]): Script<boolean> {
  const kept = uses.flatMap(({ name, value, logged: { request, saved } }) =>
    saved === null ? [] : { name, value, request, saved },
  );
  for (const { name, value, request, saved } of firstOfEach(kept, (use) => use.request.route)) {
    const marked = { ...request, headerRoles: { users: [name], ids: [] } };
    const user = String(fieldsOf(marked).get(USER));
    function* effectOf(sent: string): Script<string> {
      const changed = user.replace(JSON.stringify([name, value]), () => JSON.stringify([name, sent]));
      yield* restore(harness, saved);
      const run = yield* sendAlone(harness, background, withFields(marked, new Map([[USER, changed]])), 0);
      const outcome = run.outcome([]);
      const steps = ownStepsIn(outcome).map(({ text, values }) => [text, values]);
      return timeless(JSON.stringify([responseIn(outcome, 0), steps]));
    }
    const own = yield* effectOf(value);
    const other = yield* effectOf(uses.find((use) => use.value !== value)?.value ?? value);
    // A route may draw random values.
    if (own !== other && own === (yield* effectOf(value))) return true;
  }
  return false;
}
