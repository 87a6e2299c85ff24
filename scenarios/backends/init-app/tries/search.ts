/** The main search of `init app`: finds a start command, a database set-up, servers and a login that work. */
import type { Guess } from '../app.ts';
import { makeApp } from '../make-app.ts';
import type { StartCandidate } from '../read-app.ts';
import { withLogin } from './login.ts';
import { repair } from './repair.ts';
import { findSetUp } from './set-up.ts';
import type { Tried } from './tried.ts';
import * as seen from './tried.ts';
import type { Tries } from './tries.ts';

const maxStarts = 5;

/** The try that has come furthest. Null: none could run. */
export async function search(tries: Tries, first: Guess): Promise<Tried | null> {
  let best = await findProgram(tries, { ...first, setUp: [] });
  if (best === null) return null;
  if (isRunning(best) || !seen.missesDatabase(best)) {
    if (seen.databasesOf(best.app).length > 0) best = await findSetUp(tries, best);
  } else best = changed(tries, best, { setUp: first.setUp });
  while (seen.levelOf(best) === seen.levels.workerFails) {
    const worker = best.failure!.program!;
    const guess: Guess = { ...best.guess, leftOut: [...best.guess.leftOut, worker] };
    const next = await tries.run({ title: `without ${worker}`, guess });
    if (next === null) break;
    tries.leftOut.set(worker, seen.obstacleOf(best)!);
    best = next;
  }
  if (best.failure !== null) return best;
  best = withSeenAddresses(tries, withoutUnused(tries, best));
  return seen.obstacleOf(best) === undefined ? withLogin(tries, best) : best;
}

function titleOf({ main: { step } }: StartCandidate): string {
  return [step.file ?? step.tool, ...step.args].join(' ');
}

function isRunning(tried: Tried): boolean {
  return seen.levelOf(tried) > seen.levels.serverFails || (seen.subjectOf(tried)?.missing.length ?? 0) > 0;
}

/** A module that only exports the application neither listens nor complains. */
function isSilent(tried: Tried): boolean {
  return tried.failure?.isIdle === true && !seen.subjectOf(tried)?.printed.some(seen.isError);
}

/** Another script may start the backend, and a program may find its models only in its build. */
function mayDoBetter({ main, isGuess }: StartCandidate, best: Tried): boolean {
  if (main.step.isBuild) return seen.serverErrorsOf(best).length > 0 && seen.obstacleOf(best) === undefined;
  return !isGuess && seen.missesDatabase(best);
}

function startsBetter(next: Tried, best: Tried): boolean {
  if (isSilent(best)) return !isSilent(next);
  const { reached = [], missing = [] } = seen.subjectOf(next) ?? {};
  // A mock beside a broken application listens, too.
  const isApplication = reached.length > 0 || next.guess.start.main.step.isBuild === true;
  return isApplication && isRunning(next) && (missing.length > 0 || seen.compare(next, best) > 0);
}

/** The first candidate that does something gets most of the tries. */
async function findProgram(tries: Tries, first: Guess): Promise<Tried | null> {
  let best: Tried | null = null;
  for (const start of tries.reading.starts.slice(0, maxStarts)) {
    if (best !== null && isRunning(best) && !mayDoBetter(start, best)) continue;
    // If a command of the owner fails, another file that listens is not the application.
    if (start.isGuess && best !== null && !best.guess.start.isGuess && !isSilent(best)) break;
    const plain = await tries.run({ title: titleOf(start), guess: { ...(best?.guess ?? first), start } });
    if (plain === null) break;
    const patience = best === null || isSilent(best) ? 9 : 2;
    const next: Tried = await repair(tries, plain, isSilent(plain) ? patience / 3 : patience);
    const isBetter: boolean = best === null || startsBetter(next, best);
    const loser = isBetter ? best : next;
    if (loser !== null)
      tries.leftOut.set(
        titleOf(loser.guess.start),
        seen.obstacleOf(loser) ?? 'The application gets no further with it.',
      );
    if (isBetter) best = next;
  }
  return best;
}

/** A server stays if the code has its address, because the program may connect in a later request. */
function withoutUnused(tries: Tries, tried: Tried): Tried {
  const { app, programs } = tried;
  const { sources } = tries.reading;
  const isRead = (name: string): boolean =>
    sources.words.has(name) || programs.some(({ variables }) => variables.includes(name));
  const unused = app.servers
    .filter(({ host }) => !programs.some(({ reached }) => reached.includes(host)))
    .filter((server) => !(seen.missesDatabase(tried) && seen.databasesOf(app).includes(server)))
    .filter(({ variables }) => !variables.some(isRead))
    .filter(({ host }) => host !== app.mailbox?.host);
  for (const { title, host } of unused) tries.leftOut.set(`${title} (${host})`, 'No program connects to it.');
  return changed(tries, tried, { leftOut: [...tried.guess.leftOut, ...unused.map(({ host }) => host)] });
}

/** The port that knows most of the routes, and whether the health check works there. */
function withSeenAddresses(tries: Tries, tried: Tried): Tried {
  const { app, guess, responses } = tried;
  const known = (port: number): number =>
    responses.filter(
      (one) => one.port === port && Number(one.status) > 0 && one.status !== 404 && one.status !== 426,
    ).length;
  const [port] = (seen.subjectOf(tried)?.ports ?? []).toSorted((a, b) => known(b) - known(a));
  const own = responses.filter((response) => response.port === port);
  const dead = own.filter(({ path, status }) => path === app.ready && !(Number(status) < 400));
  for (const { path, status } of dead) tries.leftOut.set(`GET ${path}`, `Its status is ${status}.`);
  const isUnaddressed =
    seen.missesDatabase(tried) && seen.databasesOf(app).some(({ variables }) => variables.length === 0);
  return changed(tries, tried, {
    port,
    leftOut: [...guess.leftOut, ...dead.map(({ path }) => path)],
    // A program that has not connected yet will look for its database where a developer has it.
    ...(isUnaddressed && { forwarded: guess.forwarded ?? [] }),
  });
}

function changed({ reading }: Tries, tried: Tried, change: Partial<Guess>): Tried {
  const guess = { ...tried.guess, ...change };
  return { ...tried, guess, app: makeApp(reading, guess) };
}
