/**
 * Helps `init app` with a program that drops and recreates its tables at each start, as some do in
 * development. A second replica or a restart would then wipe the data of a run.
 */
import type { Guess } from '../app.ts';
import { withValues } from './repair.ts';
import { obstacleOf, subjectOf, type Tried } from './tried.ts';
import type { Tries } from './tries.ts';

const maxSwitches = 3;

/** Looks for a variable that ends this. As a job of the set-up, the program keeps its old value. */
export async function withoutDrops(tries: Tries, tried: Tried): Promise<Tried> {
  if (tried.failure !== null || subjectOf(tried)?.dropsAtStart !== true) return tried;
  for (const [name, value] of changesFor(tries, tried)) {
    const { title, guess } = withValues(withOwnJob(tried, name), new Map([[name, value]]));
    const next = await tries.run({ title: `${title}, so that a start keeps the data`, guess });
    if (next !== null && obstacleOf(next) === undefined && subjectOf(next)?.dropsAtStart === false)
      return next;
  }
  tries.leftOut.set('A second replica', 'Each start drops tables, so a restart in a run loses their rows.');
  return { ...tried, guess: { ...tried.guess, isSingle: true }, app: { ...tried.app, replicas: 1 } };
}

function changesFor({ reading }: Tries, tried: Tried): (readonly [name: string, value: string])[] {
  const { env } = tried.app;
  const read = subjectOf(tried)?.variables ?? [];
  const switches = read.filter((name) => env.get(name) === 'true').slice(-maxSwitches);
  const hasMode = reading.sources.words.has('NODE_ENV') && env.get('NODE_ENV') !== 'production';
  // A switch changes less than the mode does.
  return [
    ...switches.map((name) => [name, 'false'] as const),
    ...(hasMode ? [['NODE_ENV', 'production'] as const] : []),
  ];
}

/** The application as a job, with the present value of this variable. */
function withOwnJob({ guess, app }: Tried, name: string): Guess {
  const job = { title: 'the application', env: new Map([[name, app.env.get(name) ?? '']]) };
  const setUp = guess.setUp.map((part) => (part.title === job.title ? job : part));
  return { ...guess, setUp: setUp.includes(job) ? setUp : [...setUp, job] };
}
