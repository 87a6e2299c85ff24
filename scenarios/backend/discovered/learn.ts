/** Learns the routes of a program, and which requests of them work. */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Learner, System } from '../../engine/author/scenario.ts';
import { learn } from '../../engine/run/learning.ts';
import { baseOf, programOf, spareReplicas, withHost } from './entrance.ts';
import { checkPatterns, fieldsGivenFor, isWanted, type Choices } from './options.ts';
import { outcomesOf, type Learnt } from './outcomes.ts';
import { Rehearsal } from './rehearsal.ts';
import { routesOf } from './routes.ts';
import { afterRequests, SEARCH_REQUESTS, whenStalled } from './search/limits.ts';
import { Search } from './search/search.ts';
import { Searcher } from './searcher.ts';
import { SeedPasswords } from './seed-passwords.ts';

const CLIENTS = 2;

/** @param tag tells a second search of a scenario from the first */
export function learnRoutes(learner: Learner, choices: Choices, tag = ''): Learnt {
  return learn(learner, {
    what: 'the routes, their fields and the logins',
    tag,
    inputs: () => choices,
    run: () => learntFrom(learner.system, choices),
  });
}

function learntFrom(system: System, choices: Choices): Learnt {
  const { url, accounts = [], searchRequests } = choices;
  const program = programOf(system, url);
  const [host = -1] = program.hosts;
  const passwords = new SeedPasswords(system);
  const search = new Search({ accounts, passwords: () => passwords.candidates() });
  const searcher = new Searcher(system, search, [host]);
  const keptDown = spareReplicas(program, url);
  let found: Pick<Learnt, 'base' | 'hasStarted' | 'frameworks'> = {
    base: url ?? `http://${program.name}`,
    hasStarted: false,
    frameworks: [],
  };
  const obstacle = searcher.search({ clients: CLIENTS, keptDown }, function* (lab, begin) {
    const base = baseOf(lab, program, url);
    if (base === undefined) return;
    const attempter = yield* begin(keptDown.length > 0 ? withHost(base, lab.hosts.nameOf(host)) : base);
    const router = searcher.watch.routerOf(host);
    found = { base, hasStarted: true, frameworks: router.frameworks };
    const routes = yield* routesOf(router, attempter.player.stage);
    checkPatterns(routes, choices);
    search.add(
      routes.filter((route) => isWanted(route, choices)),
      (route) => fieldsGivenFor(route, choices),
    );
    yield* search.run(attempter, searchRequests === undefined ? whenStalled : afterRequests(searchRequests));
  });
  if (obstacle !== undefined && search.climbs.length === 0)
    throw new CannotRun(
      'UNSUPPORTED',
      `discovered() cannot undo its requests, because ${obstacle}.`,
      'Write the calls yourself, with calls().',
    );
  passwords.maskThoseOf(search.book);
  const rehearsal = new Rehearsal(search.book);
  const laterObstacle = searcher.rehearse({ clients: CLIENTS }, found.base, function* (player) {
    yield* rehearsal.walk(player);
    yield* rehearsal.repeatInserts(player);
  });
  return {
    ...outcomesOf(search, rehearsal, searcher.unsupported),
    ...found,
    nowMs: searcher.nowMs,
    obstacle: laterObstacle ?? obstacle,
    limit: search.isCutShort ? (searchRequests ?? SEARCH_REQUESTS) : undefined,
  };
}
