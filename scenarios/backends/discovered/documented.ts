/**
 * The search for `openApi()`. The routes and the first guess of their fields come from documents, and the
 * clients log in with the scenario's own function.
 */
import { zeroCounts } from '../../../reports/result/counts/counters.ts';
import type { ScenarioPlan, System } from '../../engine/author/scenario.ts';
import type { Script } from '../atomic/world/harness.ts';
import type { Explored } from '../atomic/world/route-search.ts';
import { LOGIN_VALUES } from '../../programs/services/clients/linked-calls.ts';
import { errorsOf, refusalOf } from './outcomes.ts';
import { walkOf } from './play/call-log.ts';
import type { Route } from './play/recipe.ts';
import { Rehearsal } from './rehearsal.ts';
import type { Attempter } from './search/attempt.ts';
import { afterRequests, SEARCH_REQUESTS } from './search/limits.ts';
import { Search } from './search/search.ts';
import { Searcher } from './searcher.ts';
import { errorLines } from './summary.ts';

const OF_LOGIN: Route = { name: LOGIN_VALUES, method: 'GET', path: '' };
/** `openApi()` has no option for the limit, so it grows with the document. */
const REQUESTS_PER_ROUTE = 40;
/** How likely a route ends the session of its client. The search and the walk send them in this order. */
const RISKS = ['none', 'some', 'high'] as const;

/** @param plan the plan of the survey. Its worlds have the same accounts and rows from their start */
export function searchDocumented(routes: readonly Route[], system: System, plan: ScenarioPlan): Explored {
  const search = new Search(null);
  const programs = (system.services ?? []).filter(({ kind }) => kind === 'program');
  const searcher = new Searcher(
    system,
    search,
    programs.flatMap(({ hosts }) => hosts.slice(0, 1)),
  );
  const setting = { clients: plan.clients.length, plan };
  let rehearsal: Rehearsal;
  let whyEnded: string | undefined;
  do {
    const obstacle = searcher.search(setting, function* (_, begin) {
      yield* searchByRisk(search, routes, yield* begin(''));
    });
    const { known } = search.book;
    for (const [name, one] of known) known.set(name, { ...one, mayEndSession: riskOf(one.route) !== 'none' });
    rehearsal = new Rehearsal(search.book);
    whyEnded = searcher.rehearse(setting, '', (player) => rehearsal.walk(player)) ?? obstacle;
  } while (searcher.fallsBack(setting, [...rehearsal.refusals.keys()]));
  const walked = new Set(rehearsal.calls.map(({ op }) => op.f));
  const messageOf = ({ name }: Route): string => {
    const climb = search.climbs.find(({ route }) => route.name === name);
    const { message = '' } =
      climb === undefined ? {} : refusalOf(climb, search, rehearsal, searcher.unsupported);
    if (whyEnded !== undefined && climb?.best?.sent.isSuccess !== false)
      return `the search ended early: ${whyEnded}`;
    return message === '' ? 'the search ended before it' : message;
  };
  return {
    walk: walkOf(rehearsal.calls),
    refused: new Map(routes.filter(({ name }) => !walked.has(name)).map((one) => [one.name, messageOf(one)])),
    counters: zeroCounts({ 'document-warnings': errorLines({ errors: errorsOf(search) }) }),
  };
}

/** A session in a program's memory does not come back when its logout is undone. So logouts come last. */
function* searchByRisk(search: Search, routes: readonly Route[], attempter: Attempter): Script {
  for (const risk of RISKS) {
    const own = routes.filter((route) => riskOf(route) === risk);
    if (own.length === 0) continue;
    search.add([OF_LOGIN, ...own], () => []);
    const requests = Math.max(SEARCH_REQUESTS, REQUESTS_PER_ROUTE * own.length);
    const isDue = (route: Route): boolean => RISKS.indexOf(riskOf(route)) <= RISKS.indexOf(risk);
    yield* search.run(attempter, afterRequests(attempter.player.stage.log.sent + requests), isDue);
  }
}

/** Its name only decides how late a route is sent. */
function riskOf({ name, method, path }: Route): (typeof RISKS)[number] {
  const isOfAccount = method !== 'GET' && /password|revoke|deactivate|\/me\/?$/i.test(name);
  if ((isOfAccount && method === 'DELETE') || /log-?out|sign-?out/i.test(name)) return 'high';
  // Without a parameter, a DELETE may remove the session itself.
  return isOfAccount || (method === 'DELETE' && !path.includes('{')) ? 'some' : 'none';
}
