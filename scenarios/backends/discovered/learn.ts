/** The start of `discovered()`'s learning: lists a program's routes, and finds a working request for each. */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { Learner } from '../../programs/types.ts';
import { learn } from '../../programs/schedule/learning.ts';
import type { TrialHarness, Script } from '../atomic/world/harness.ts';
import { baseOf, programOf, spareReplicas, withHost } from './entrance.ts';
import { checkPatterns, fieldsGivenFor, isWanted, type Choices } from './options.ts';
import { outcomesOf, type Learnt, type Refusal } from './outcomes.ts';
import type { Stage } from './play/player.ts';
import { isSafe, type Route } from './play/recipe.ts';
import { Rehearsal } from './rehearsal.ts';
import { routesOf } from './routes.ts';
import { afterRequests, SEARCH_REQUESTS, whenStalled } from './search/limits.ts';
import { Search } from './search/search.ts';
import { Searcher, type Begin } from './searcher.ts';
import { SeedPasswords } from './seed-passwords.ts';
import { ALL_MEANS, UNWATCHED } from './watch/means.ts';
import type { SeenRouter } from './watch/observed.ts';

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
  const { url, accounts = [], searchRequests, prepare } = choices;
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
  let routeCount = 0;
  let unwanted: readonly string[] = [];
  let reads: readonly string[] = [];
  let leftOut: readonly Refusal[] = [];
  function* addRoutes(router: SeenRouter, stage: Stage): Script {
    const routes = yield* routesOf(router, stage);
    checkPatterns(routes, choices);
    const wanted = routes.filter((route) => isWanted(route, choices));
    const ofOwner: Route[] =
      prepare === undefined ? [] : [{ name: prepare, method: 'POST', path: '', isFunction: true }];
    search.add([...wanted, ...ofOwner], (route) => fieldsGivenFor(route, choices));
    unwanted = routes.filter((route) => !isSafe(route) && !wanted.includes(route)).map(({ name }) => name);
    reads = routes.filter(isSafe).map(({ name }) => name);
    leftOut = router.leftOut
      .filter((name) => isWanted({ name }, choices) && routes.every(({ path }) => name !== `POST ${path}/*`))
      .map((route) => ({ route, cause: 'left out', message: '', line: '' }));
    routeCount = routes.length + leftOut.length;
  }
  function* searchRoutes(harness: TrialHarness, begin: Begin): Script {
    const base = baseOf(harness, program, url);
    if (base === undefined) return;
    const attempter = yield* begin(keptDown.length > 0 ? withHost(base, harness.hosts.nameOf(host)) : base);
    const router = searcher.watch.routerOf(host);
    const isWatched = searcher.watch.means !== UNWATCHED;
    if (!isWatched && !found.hasStarted) throw startsOnlyUnwatched(program.name);
    found = { base, hasStarted: true, frameworks: isWatched ? router.frameworks : found.frameworks };
    // The routes of a router are known only from a watched program.
    if (isWatched) yield* addRoutes(router, attempter.player.stage);
    yield* search.run(attempter, searchRequests === undefined ? whenStalled : afterRequests(searchRequests));
  }
  const setting = { clients: CLIENTS, keptDown };
  let rehearsal: Rehearsal;
  let obstacle: string | undefined;
  do {
    const searchObstacle = searcher.search(setting, searchRoutes);
    if (searchObstacle !== undefined && search.climbs.length === 0) throw cannotUndo(searchObstacle);
    passwords.maskThoseOf(search.book);
    rehearsal = new Rehearsal(search.book);
    const laterObstacle = searcher.rehearse({ clients: CLIENTS }, found.base, function* (player) {
      yield* rehearsal.walk(player);
      yield* rehearsal.repeatInserts(player);
      yield* rehearsal.noteLogouts(
        player,
        search.climbs.filter(({ route }) => !searcher.unsupported.has(route.name)),
      );
    });
    obstacle = laterObstacle ?? searchObstacle;
  } while (searcher.fallsBack(setting, [...rehearsal.refusals.keys()]));
  const outcomes = outcomesOf(search, rehearsal, searcher.unsupported);
  return {
    ...outcomes,
    ...found,
    refusals: [...outcomes.refusals, ...leftOut],
    routes: routeCount,
    unwanted,
    refusedReads: reads.filter((name) => !search.book.known.has(name) || rehearsal.refusals.has(name)),
    hasFunction: prepare !== undefined,
    nowMs: searcher.nowMs,
    obstacle,
    wasDisturbed: searcher.watch.means !== ALL_MEANS,
    limit: search.isCutShort ? (searchRequests ?? SEARCH_REQUESTS) : undefined,
  };
}

function cannotUndo(obstacle: string): CannotRun {
  return new CannotRun(
    'UNSUPPORTED',
    `discovered() cannot undo its requests, because ${obstacle}.`,
    'Write the calls yourself, with calls().',
  );
}

function startsOnlyUnwatched(program: string): CannotRun {
  return new CannotRun(
    'UNSUPPORTED',
    `discovered() cannot list the routes of ${program}, because it does not start while Stormglass watches its router.`,
    'Give its routes with openApi(), recorded() or calls().',
  );
}
