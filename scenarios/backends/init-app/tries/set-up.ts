/** For `init app`: tries migrations until the program has its tables, and then scripts that seed them. */
import type { SetUpPart } from '../app.ts';
import { setUpCandidates } from '../migrations.ts';
import { ormTables } from '../orm-tables.ts';
import { serverOfUrl } from '../server-kinds.ts';
import { findServers } from '../servers.ts';
import { withoutDrops } from './drops.ts';
import { repair, withValues } from './repair.ts';
import { isError, lacksTables, levelOf, levels, obstacleOf, subjectOf, type Tried } from './tried.ts';
import type { Tries } from './tries.ts';

/** Each try runs all earlier jobs again. */
const maxSeeds = 4;
const maxLooseSeeds = 3;
const maxOthers = 6;

type Purpose = 'tables' | 'columns' | 'rows' | 'anything';

export async function findSetUp(tries: Tries, first: Tried): Promise<Tried> {
  const { reading, leftOut } = tries;
  const { start } = first.guess;
  const database = findServers(reading, first.guess).find(({ kind }) => kind.holds === 'tables');
  const { initial, likely, others, seeds, looseSeeds } = setUpCandidates(reading, start, database);
  const orm = database && ormTables(reading, start.main.step);
  const tooEarly = new Set<SetUpPart>();
  let best = first;
  const has = ({ title }: SetUpPart): boolean => best.guess.setUp.some((part) => part.title === title);
  const add = async (part: SetUpPart, purpose: Purpose, before = best.guess.setUp): Promise<void> => {
    const replaced = best.guess.setUp.filter((other) => !before.includes(other));
    const title = `with ${part.title} ${replaced.length > 0 ? 'alone ' : ''}in the set-up`;
    const plain = await tries.run({ title, guess: { ...best.guess, setUp: [...before, part] } });
    const next =
      plain && (await inOtherDatabase(tries, await repair(tries, plain, patienceWith(plain, best))));
    if (part.schema !== undefined || (next && jobOf(next)?.missing.length)) tooEarly.add(part);
    const why =
      next === null ? 'The limit of start attempts was reached.' : whyUseless(part, purpose, next, best);
    if (next === null || why !== undefined) return void leftOut.set(part.title, why!);
    for (const other of replaced) leftOut.set(other.title, `It lacks columns that ${part.title} makes.`);
    leftOut.delete(part.title);
    best = next;
  };
  const addEach = async (parts: readonly SetUpPart[]): Promise<void> => {
    for (const part of parts) {
      if (!lacksTables(best) && isRepeated(part, tries, best))
        leftOut.set(part.title, 'Its tables are there already.');
      else await add(part, database === undefined ? 'anything' : 'tables');
    }
  };

  for (const part of initial) await add(part, 'anything');
  await addEach(likely);
  const makesTables = (subjectOf(best)?.newColumns ?? 0) > 0;
  best = await withApplication(tries, best);
  // A migration may need the tables of a later candidate, or those that the program makes.
  await addEach(likely.filter((part) => tooEarly.has(part) && !has(part)));
  // Requests reach only some of the tables, so the models also say which ones the program needs.
  if (orm !== undefined && !has(orm) && (lacksTables(best) || !(makesTables || orm.schema))) {
    // The schema of Prisma makes all tables, so it cannot share them with another part.
    const isAlone =
      orm.schema !== undefined || best.guess.setUp.some(({ title }) => title.endsWith('.prisma'));
    await add(orm, 'columns', isAlone ? [] : best.guess.setUp);
  }
  for (const part of [...likely, ...(orm ? [orm] : [])])
    if (lacksTables(best) && !has(part)) await add(part, 'tables', []);
  for (const part of others.slice(0, maxOthers)) if (lacksTables(best)) await add(part, 'tables');
  for (const name of reading.switches.filter((one) => subjectOf(best)?.variables.includes(one))) {
    const next = lacksTables(best) && (await tries.run(withValues(best.guess, new Map([[name, 'true']]))));
    if (next && next.columns.length > best.columns.length) best = next;
  }
  best = await withoutDrops(tries, await withApplication(tries, best));
  // A script may need the rows of a later one. If none was added since, its second try costs nothing.
  const addRows = async (parts: readonly SetUpPart[]): Promise<void> => {
    for (const part of [...parts, ...parts]) if (!has(part)) await add(part, 'rows');
  };
  await addRows(seeds.slice(0, maxSeeds));
  if (!seeds.some(has)) await addRows(looseSeeds.slice(0, maxLooseSeeds));
  for (const { title } of seeds.slice(maxSeeds))
    leftOut.set(title, `Only ${maxSeeds} seed scripts are tried.`);
  return best;
}

function jobOf({ programs, app }: Tried): Tried['programs'][number] | undefined {
  return programs[app.setup.length - 1];
}

/** A tool has applied this folder itself, or this file is a dump of the migrations. */
function isRepeated(
  { schema }: SetUpPart,
  { reading: { project } }: Tries,
  { guess, columns }: Tried,
): boolean {
  if (schema === undefined || guess.setUp.length === 0) return false;
  const text = [schema, ...project.filesIn(schema)].map((path) => project.peek(path)).join('\n');
  if (/ALTER TABLE|UNIQUE INDEX/i.test(text) && !guess.setUp.some(({ step }) => step)) return false;
  const tables = [...text.matchAll(/CREATE TABLE[^(;]*?(\w+)"?\s*\(/gi)].map(([, name]) => `.${name}.`);
  const all = columns.join().toLowerCase();
  return tables.length > 0 && tables.every((table) => all.includes(table.toLowerCase()));
}

/** A job seldom needs more than the program. With its tables, the program may meet its next obstacle. */
function patienceWith(next: Tried, last: Tried): number {
  if (levelOf(next) === levels.setUpFails) return 2;
  return (subjectOf(last)?.missing.length ?? 0) > 0 ? 6 : 0;
}

/** Undefined: the part stays. */
function whyUseless(part: SetUpPart, purpose: Purpose, next: Tried, last: Tried): string | undefined {
  if (levelOf(next) < Math.max(levelOf(last), levels.serverFails)) return obstacleOf(next);
  const job = part.step && jobOf(next);
  const known = new Set([...last.columns, ...last.rules]);
  // Without the index of a migration, a run would find a false race. One that only a model has may hide one.
  const made = purpose === 'columns' ? next.columns : [...next.columns, ...next.rules];
  const adds = made.some((name) => !known.has(name)) || (job?.newColumns ?? 0) > 0;
  const writes = job === undefined ? purpose === 'rows' : job.writes > 0;
  if (adds || writes || purpose === 'anything') return undefined;
  const printed = job?.printed.findLast(isError);
  return `It adds no ${purpose}.${printed === undefined ? '' : ` It printed: ${printed.trim()}`}`;
}

/** Two replicas that start at once would both make the tables and the first rows. */
async function withApplication(tries: Tries, tried: Tried): Promise<Tried> {
  const { guess, app, failure } = tried;
  const { newColumns = 0, writes = 0 } = subjectOf(tried) ?? {};
  if (failure !== null || newColumns + writes === 0 || app.setup.some(({ ready }) => ready)) return tried;
  const title = 'the application';
  const setUp = [...guess.setUp, { title }];
  const next = await tries.run({ title: `with ${title} in the set-up`, guess: { ...guess, setUp } });
  if (next?.failure == null) return next ?? tried;
  tries.leftOut.set('A second replica', `At a second start, ${obstacleOf(next)}`);
  return { ...tried, guess: { ...guess, isSingle: true }, app: { ...app, replicas: 1 } };
}

/** A file of SQL may create a database, so that the program looks for its tables in the wrong one. */
async function inOtherDatabase(tries: Tries, tried: Tried): Promise<Tried> {
  const { guess, app, columns } = tried;
  const texts = guess.setUp.map(({ schema = '' }) => tries.reading.project.peek(schema));
  const created = /^CREATE DATABASE "?(\w+)/im.exec(texts.join('\n'))?.[1]?.toLowerCase();
  if (created === undefined) return tried;
  const [wrong, right] = columns.some((one) => one.startsWith(`${created}.`))
    ? ['app', created]
    : [created, 'app'];
  const values = [...app.env].flatMap(([name, value]): [string, string][] => {
    const kind = serverOfUrl(value);
    if (kind?.holds === 'tables') return [[name, `${kind.name}://localhost/${right}`]];
    return value === wrong ? [[name, right]] : [];
  });
  return (await tries.run(withValues(guess, new Map(values)))) ?? tried;
}
