/** Repairs a scenario that does not start: changes one thing at a time, and keeps each change that helps. */
import { workingAddons } from '../addons.ts';
import { urlParts } from '../environment/addresses.ts';
import type { Guess } from '../app.ts';
import type { Variables } from '../../../programs/project/env-files.ts';
import { localhostFile } from '../localhost.ts';
import { serverKinds, signsOf } from '../server-kinds.ts';
import type { Tried } from './tried.ts';
import * as seen from './tried.ts';
import type { Tries } from './tries.ts';
import { blameOf, variableChanges } from './variable-changes.ts';

export interface Change {
  readonly title: string;
  readonly guess: Guess;
  /** The variables that it changes. */
  readonly values?: Variables;
}

/** @param patience the number of changes in a row that may be of no use */
export async function repair(tries: Tries, first: Tried, patience: number): Promise<Tried> {
  const path = [first];
  let best = first;
  for (const last of path) {
    for (const change of changesFor(tries, last).slice(0, patience)) {
      const next = await tries.run(change);
      if (next === null) return best;
      const effect = effectOf(change, next, path, tries.reading.sources.words);
      if (effect === 'useless') continue;
      if (effect === 'further' || (effect === 'next error' && best === last)) best = next;
      for (const [name, value] of change.values ?? []) tries.usedValues.add(`${name}=${value}`);
      path.push(next);
      break;
    }
  }
  return best;
}

/**
 * An `other error` may only follow from a value that was replaced, so it must not hide the first cause.
 * @param path the tries that were kept. The change was made to the last one
 */
function effectOf(
  { guess, values }: Change,
  next: Tried,
  path: readonly Tried[],
  ownNames: ReadonlySet<string>,
): 'further' | 'next error' | 'other error' | 'useless' {
  const last = path.at(-1)!;
  const progress = seen.compare(next, last);
  if (progress > 0 || guess.addons !== last.guess.addons) return 'further';
  if (progress < 0 || last.failure === null || path.some((tried) => wordsOf(tried) === wordsOf(next)))
    return 'useless';
  const reads = (tried: Tried): number =>
    seen.subjectOf(tried)?.variables.filter((name) => ownNames.has(name)).length ?? 0;
  if (reads(next) < reads(last)) return 'useless';
  const replaced = [...(values?.keys() ?? [])].filter((name) => last.app.env.has(name));
  if (replaced.length === 0) return 'next error';
  if (replaced.every((name) => blameOf(name, next) >= blameOf(name, last))) return 'useless';
  return reads(next) > reads(last) ? 'further' : 'other error';
}

/** Without the times in the log. */
function wordsOf(tried: Tried): string {
  return seen.complaintOf(tried).replace(/(?<!\.\w+:\d*)\d+/g, '');
}

export function withValues(guess: Guess, values: Variables): Change {
  const words = [...values].map(([name, value]) =>
    value === null ? `${name} unset` : value.length > 24 ? `a value for ${name}` : `${name}=${value}`,
  );
  return {
    title: `with ${words.join(', ')}`,
    guess: { ...guess, values: new Map([...guess.values, ...values]) },
    values,
  };
}

function changesFor({ reading, usedValues }: Tries, tried: Tried): Change[] {
  const { guess } = tried;
  const subject = seen.subjectOf(tried);
  if (subject === undefined) return [];
  const addons = subject.addons
    .filter((name) => workingAddons.includes(name) && !guess.addons.includes(name))
    .map((name) => ({
      title: `with the addon of ${name}`,
      guess: { ...guess, addons: [...guess.addons, name] },
    }));
  // Missing tables are the task of the set-up.
  const values = subject.missing.length === 0 ? variableChanges(reading, tried, usedValues) : [];
  return [
    ...addons,
    ...addressChanges(tried),
    ...subject.refusedLogins.map((host) => ({
      title: `without a password for ${host}`,
      guess: { ...guess, hasNoPasswords: true },
    })),
    ...values.map((one) => withValues(guess, one)),
  ];
}

/** Gives the program the servers that it has looked for, at the addresses where it has looked. */
function addressChanges(tried: Tried): Change[] {
  const { guess, app } = tried;
  const { unreachable = [], reached = [] } = seen.subjectOf(tried) ?? {};
  const ports = unreachable.map((address) => urlParts(address).port).filter(Boolean);
  const wanted = serverKinds.filter(({ port }) => ports.includes(String(port)));
  const absent = wanted.filter(({ name }) => !app.servers.some(({ kind }) => kind === name));
  const added = { ...guess, kinds: [...guess.kinds, ...absent] };
  const { forwarded = [] } = guess;
  const unused = app.servers.flatMap(({ kind, host }) =>
    serverKinds
      .filter((one) => one.name === kind && one.holds !== 'mail' && !reached.includes(host))
      .map(({ port }) => ({ host, port })),
  );
  const needsForwarding =
    seen.listensOnlyLocally(tried) || wanted.length > 0 || (unreachable.length > 0 && unused.length > 0);
  const odd = ports.filter((port) => signsOf(port) === undefined).map(Number);
  return [
    ...(absent.length > 0
      ? [{ title: `with ${absent.map(({ title }) => title).join(', ')}`, guess: added }]
      : []),
    ...(needsForwarding ? [{ title: `with ${localhostFile}`, guess: { ...added, forwarded } }] : []),
    ...odd.flatMap((from) =>
      unused.map((to) => ({
        title: `with port ${from} leading to ${to.host}`,
        guess: { ...guess, forwarded: [...forwarded, { from, ...to }] },
      })),
    ),
  ];
}
