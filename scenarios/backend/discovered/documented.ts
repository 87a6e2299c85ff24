/**
 * The search for `openApi()`. The routes and the first guess of their fields come from documents, and the
 * clients log in with the scenario's own function.
 */
import type { ScenarioPlan, System } from '../../engine/author/scenario.ts';
import type { Explored } from '../atomic/world/route-search.ts';
import { LOGIN_VALUES } from '../services/linked-calls.ts';
import { SEARCH_REQUESTS } from './options.ts';
import { refusalOf } from './outcomes.ts';
import { withMadeUpValues } from './play/call-log.ts';
import type { Route } from './play/recipe.ts';
import { Rehearsal } from './rehearsal.ts';
import { Search } from './search/search.ts';
import { Searcher } from './searcher.ts';

const OF_LOGIN: Route = { name: LOGIN_VALUES, method: 'GET', path: '' };

/** @param plan the plan of the survey. Its worlds have the same accounts and rows from their start */
export function searchDocumented(routes: readonly Route[], system: System, plan: ScenarioPlan): Explored {
  const search = new Search(null, SEARCH_REQUESTS);
  const programs = (system.services ?? []).filter(({ kind }) => kind === 'program');
  const searcher = new Searcher(
    system,
    search,
    programs.flatMap(({ hosts }) => hosts.slice(0, 1)),
  );
  const setting = { clients: plan.clients.length, plan };
  searcher.search(setting, function* (_, begin) {
    const attempter = yield* begin('');
    // A session in a program's memory does not come back when its logout is undone.
    for (const stage of [0, 1, 2]) {
      search.add([OF_LOGIN, ...routes.filter((route) => endsSession(route) === stage)], () => []);
      yield* search.run(attempter);
    }
  });
  const { known } = search.book;
  for (const [name, one] of known) known.set(name, { ...one, mayEndSession: endsSession(one.route) > 0 });
  const rehearsal = new Rehearsal(search.book);
  searcher.rehearse(setting, '', (player) => rehearsal.walk(player));
  const walk = rehearsal.calls.map(({ client, op }) => ({ client, op: withMadeUpValues(op) }));
  const walked = new Set(rehearsal.calls.map(({ op }) => op.f));
  const refused = search.climbs
    .filter(({ route }) => route !== OF_LOGIN && !walked.has(route.name))
    .map((climb) => refusalOf(climb, search, rehearsal, searcher.unsupported))
    .map(({ route, message }) => [route, message === '' ? 'it was not sent' : message] as const);
  return { walk, refused: new Map(refused) };
}

/** Its name only decides how late a route is sent. 0: hardly; 1: perhaps; 2: surely. */
function endsSession({ name, method }: Route): number {
  const isOfAccount = method !== 'GET' && /password|revoke|deactivate|\/me\/?$/i.test(name);
  return /log-?out|sign-?out/i.test(name) || (isOfAccount && method === 'DELETE') ? 2 : Number(isOfAccount);
}
