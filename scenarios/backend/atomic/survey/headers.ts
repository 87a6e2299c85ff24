/** Finds out what the custom headers of the walk are for. */
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import { responseIn } from '../../../../properties/atomic/outcome.ts';
import type { Background } from '../../../../properties/atomic/roles.ts';
import { mayNameUser } from '../../../../properties/data/name-hints.ts';
import { firstOfEach, groupBy } from '../../../../properties/map-entries.ts';
import { timeless } from '../../../../properties/suspicions/writes.ts';
import type { HeaderRoles } from '../plan/trial.ts';
import { customHeadersOf, fieldsOf, textOf, USER, withFields } from '../requests/fields.ts';
import { isDigest, tokensIn } from '../requests/users.ts';
import type { Lab, Script } from '../world/lab.ts';
import type { SavedData } from '../world/server-data.ts';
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
  lab: Lab,
  background: Background,
  all: readonly Logged[],
): Script<HeaderRoles | undefined> {
  const uses = all.flatMap((logged) =>
    customHeadersOf(logged.request).map(([name, value]) => ({ name, value, logged })),
  );
  const roles = { users: [] as string[], ids: [] as string[] };
  for (const [name, own] of groupBy(uses, (use) => use.name)) {
    const role = isIdempotencyHeader(name) ? 'ids' : roleByValues(own, all);
    if (role === 'users' || role === 'ids') roles[role].push(name);
    else if (role === 'varies' && (mayNameUser(name) || (yield* matters(lab, background, own))))
      roles.users.push(name);
    else if (role === 'varies')
      lab.leftOut.add({
        subject: `the header ${name}`,
        reason: 'it changes no response and no step, so it names no user',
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
  const contents = new Set(uses.map(({ logged }) => textOf(logged.request))).size;
  const isSignature =
    uses.every(({ value }) => isDigest(value)) && (values === uses.length || values === contents);
  if (isSignature || values === 1) return 'other';
  return values === uses.length ? 'ids' : 'varies';
}

/** Whether a request does or sees something else with another value of the walk. */
function* matters(lab: Lab, background: Background, uses: readonly Use[]): Script<boolean> {
  const kept = uses.filter(({ logged }) => logged.saved !== null);
  for (const {
    name,
    value,
    logged: { request, saved },
  } of firstOfEach(kept, ({ logged }) => logged.request.route)) {
    const marked = { ...request, headerRoles: { users: [name], ids: [] } };
    const user = String(fieldsOf(marked).get(USER));
    const effects = new Set<string>();
    for (const sent of saved === null
      ? []
      : [value, uses.find((use) => use.value !== value)?.value ?? value]) {
      const changed = user.replace(JSON.stringify([name, value]), () => JSON.stringify([name, sent]));
      yield* restore(lab, saved as SavedData);
      const outcome = (yield* sendAlone(
        lab,
        background,
        withFields(marked, new Map([[USER, changed]])),
        0,
      )).outcome([]);
      effects.add(
        timeless(
          JSON.stringify([
            responseIn(outcome, 0),
            ownStepsIn(outcome).map(({ text, values }) => [text, values]),
          ]),
        ),
      );
    }
    if (effects.size > 1) return true;
  }
  return false;
}
