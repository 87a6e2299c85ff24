/** For `init app`: tries to log in to the application, and changes the variables that may prevent that. */
import type { SeenLogin } from '../../../programs/try-start/contract.ts';
import { isAddress } from '../environment/addresses.ts';
import type { Variables } from '../../../programs/project/env-files.ts';
import { durationForm } from '../environment/forms.ts';
import type { Reading } from '../read-app.ts';
import { serverOfVariable } from '../server-kinds.ts';
import { withValues } from './repair.ts';
import type { Tried } from './tried.ts';
import type { Tries } from './tries.ts';
import { valuesFor } from './values.ts';

type LoginTried = Tried & { readonly login: SeenLogin };

const maxChanges = 6;
const maxBlamed = 2;
/** A shorter part of a name stands in any text. */
const minPartLength = 3;
/** Half an hour as milliseconds. As seconds, minutes or days, it still gives a valid date. */
const plainDuration = '1800000';

/** @param first a try whose system has started */
export async function withLogin(tries: Tries, first: Tried): Promise<Tried> {
  let last = await tries.logIn({ title: 'a login', guess: first.guess }, first);
  if (last === null) return first;
  let best = last;
  const used = new Set<string>();
  while (used.size < maxChanges && !isDone(last)) {
    const values = loginChanges(tries.reading, last).find((one) => !used.has(JSON.stringify([...one])));
    if (values === undefined) break;
    used.add(JSON.stringify([...values]));
    const { title, guess } = withValues(last.guess, values);
    const next = await tries.logIn({ title: `a login ${title}`, guess }, first);
    if (next === null) continue;
    if (scoreOf(next) > scoreOf(best)) best = next;
    // One value may only lead to the error of the next one.
    if (next === best || (scoreOf(next) === scoreOf(last) && hasNewError(next, last))) last = next;
  }
  return best;
}

/** With a first account, a login works although its sign-up fails. */
function isDone({ login: { entrances, errors } }: LoginTried): boolean {
  return entrances.length > 1 || (entrances.length === 1 && errors.length === 0);
}

function scoreOf({ login }: LoginTried): number {
  return login.entrances.length;
}

function hasNewError({ login }: LoginTried, last: LoginTried): boolean {
  const plain = (text: string): string => text.replace(/\d+/g, '');
  return login.errors.some((error) => !last.login.errors.map(plain).includes(plain(error)));
}

/** First the variables that an error points to. Then the two guesses that an error seldom names. */
function loginChanges(reading: Reading, tried: LoginTried): Variables[] {
  const { login, app } = tried;
  const text = login.errors.join('\n');
  const suspects = suspectsOf(reading, tried);
  const responses = [{ port: 0, path: '', status: 500, text }];
  const valuesOf = (name: string): string[] => [
    ...(isDuration(app.env.get(name)) ? [plainDuration] : []),
    ...valuesFor(name, reading, { ...tried, programs: [], responses }).filter((value) => value !== null),
  ];
  const blamed = suspects
    .filter((name) => blameIn(text, name) > 0)
    .sort((a, b) => blameIn(text, b) - blameIn(text, a));
  const together = (names: readonly string[], rank: number): Variables =>
    new Map(
      names.flatMap((name) =>
        valuesOf(name)
          .slice(rank, rank + 1)
          .map((value) => [name, value]),
      ),
    );
  // The lifetimes of two tokens have the same form, and the same words in their names.
  const levels = [...new Set(blamed.map((name) => blameIn(text, name)))].slice(0, maxBlamed);
  const groups = levels.map((level) => blamed.filter((name) => blameIn(text, name) === level));
  const lacking = suspects.filter((name) => !app.env.has(name) && !isSwitch(valuesOf(name)[0]));
  const durations = suspects.filter((name) => isDuration(app.env.get(name)));
  const changes = [
    ...groups.slice(0, 1).map((names) => together(names, 0)),
    ...(text === '' ? [] : [together(durations, 0), together(lacking, 0)]),
    ...groups.slice(1).map((names) => together(names, 0)),
    ...groups.map((names) => together(names, 1)),
  ];
  return changes.filter(({ size }) => size > 0);
}

/** An unset switch stays off, because it may skip one of the program's checks. */
function isSwitch(value: string | undefined): boolean {
  return /^(true|false|yes|no|on|off|[01])$/i.test(value ?? '');
}

/** The project's own variables that the program has read. It has reached its servers, so theirs are right. */
function suspectsOf({ sources }: Reading, { login, app, programs }: LoginTried): string[] {
  const read = new Set([...login.variables, ...programs.flatMap(({ variables }) => variables)]);
  const isOpen = (name: string): boolean =>
    app.env.has(name) ? !isAddress(name, app.env.get(name) ?? null) : !sources.variables.get(name);
  return [...read]
    .filter((name) => sources.variables.has(name) || (name.includes('_') && sources.words.has(name)))
    .filter(
      (name) => isOpen(name) && serverOfVariable(name) === undefined && !/^(NODE_\w+|PORT|TZ)$/.test(name),
    );
}

/** The letters of its name that the errors have. Their routes do not count. */
function blameIn(errors: string, name: string): number {
  const text = errors.replace(/^.*?: /gm, '').toUpperCase();
  const parts = name.split('_').filter((part) => part.length >= minPartLength && text.includes(part));
  return parts.join('').length;
}

function isDuration(value: string | undefined): boolean {
  return durationForm.pattern.test(value ?? '');
}
