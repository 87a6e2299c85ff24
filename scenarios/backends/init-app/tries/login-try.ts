/**
 * For `init app`: tries to log in, with the search of `discovered()`. A program uses many variables only
 * after a correct password, such as the key of its tokens, and no fixed request gets that far.
 */
import { CannotRun } from '../../../../sim/cannot-run.ts';
import { watchingVariables } from '../../../../sim/programs/index.ts';
import { scenario } from '../../../programs/scenario.ts';
import type { System } from '../../../engine/author/scenario.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import { installationOf } from '../../../programs/runtime/around-plan.ts';
import { discovered } from '../../discovered/discovered.ts';
import { learnRoutes } from '../../discovered/learn.ts';
import type { Learnt } from '../../discovered/outcomes.ts';
import type { Service } from '../../../programs/services/service.ts';
import { services } from '../../../programs/services/services.ts';
import type {
  LoginOrder,
  SeenLogin,
  TriedProgram,
  TryOrder,
  TryResult,
} from '../../../programs/try-start/contract.ts';
import { isNamedAsEntrance } from '../../../programs/try-start/requests.ts';
import { serversOf } from '../../../programs/try-start/run-try.ts';

/** A few routes need no more for a login, also with a first account. */
const REQUESTS_MAX = 200;

/** Call it outside of promises. */
export function tryLogin(order: TryOrder, { url, routes }: LoginOrder): TryResult {
  const empty = { programs: [], failure: null, responses: [], columns: [], rules: [] };
  const failed = (line: string): TryResult => ({
    ...empty,
    failure: { program: undefined, lines: [line], isRefusal: true },
  });
  const variables = new Set<string>();
  try {
    const world = scenario({ name: 'try', process: systemOf(order), workload: discovered(), properties: [] });
    installationOf(world.system).prepare?.();
    const learnt = watchingVariables(
      (name) => variables.add(name),
      () => learnRoutes(world, { url, only: routes, searchRequests: REQUESTS_MAX }),
    );
    if (!learnt.hasStarted) return failed('The program has not started.');
    return { ...empty, login: { ...seenIn(learnt), variables: [...variables] } };
  } catch (error) {
    if (error instanceof CannotRun || error instanceof ScenarioError) return failed(error.message);
    throw error;
  }
}

function systemOf(order: TryOrder): System {
  const { programs, from, node } = order;
  const settingsOf = ({
    name: _,
    role: __,
    ...settings
  }: TriedProgram): Omit<TriedProgram, 'name' | 'role'> => settings;
  const own = programs
    .filter(({ role }) => role !== 'job')
    .map((one) => [one.name, { ...settingsOf(one), ...(one.role === 'server' && { ready: true }) }]);
  const servers = serversOf(order).map(({ name, ...service }) => [name, service]);
  const setup = programs.filter(({ role }) => role === 'job').map(settingsOf);
  const all = Object.fromEntries([...servers, ...own]) as Record<string, Service>;
  return services(all, { from, node, setup, hideEnvFiles: true });
}

function seenIn({ entrances, refusals, errors }: Learnt): Omit<SeenLogin, 'variables'> {
  // A malformed guess may have failed at a route that works in the end.
  const failed = errors.filter(({ route }) => refusals.some((one) => one.route === route));
  const lineOf = ({ route, message }: Learnt['errors'][number]): string => `${route}: ${message}`;
  const last = refusals.filter(({ cause }) => cause === 'error');
  // The other routes only had to show that the login works.
  const own = [...last, ...failed].filter(({ route }) => entrances.length === 0 || isNamedAsEntrance(route));
  return { entrances, errors: [...new Set(own.map(lineOf))] };
}
