/** For `init app`: finds the environment variables that a failed start points to, and proposes new values. */
import { isAddress, urlParts } from '../environment/addresses.ts';
import type { Variables } from '../../../programs/project/env-files.ts';
import type { Reading } from '../read-app.ts';
import { serverOfVariable } from '../server-kinds.ts';
import * as seen from './tried.ts';
import { addressFor, valuesFor } from './values.ts';

/** The blame of a variable whose name or host is in the error. A part of its name counts 1, its value 2. */
const named = 100;
/** A variable that the program has read in vain gets this much more, which is enough for a try. */
const lacking = 1.5;
/** With this weight, it gets a try also for a job or for a request. */
const likely = lacking + 2;

export function blameOf(name: string, tried: seen.Tried): number {
  const complaint = seen.complaintOf(tried);
  const value = tried.app.env.get(name) ?? '';
  const isMissed = seen.subjectOf(tried)?.unreachable.includes(urlParts(value).host) === true;
  if (complaint.split(/\W+/).includes(name) || isMissed) return named;
  const parts = name.split('_').filter((part) => complaint.toUpperCase().includes(part.toUpperCase()));
  return parts.length + (value.length > 4 && complaint.includes(value) ? 2 : 0);
}

/** The likeliest come first. The variables that one error names change together. */
export function variableChanges(reading: Reading, tried: seen.Tried, used: ReadonlySet<string>): Variables[] {
  const { sources } = reading;
  const isSet = (name: string): boolean => tried.app.env.has(name);
  const isLacking = (name: string): boolean =>
    !isSet(name) && !sources.variables.get(name) && read.includes(name);
  const read = (seen.subjectOf(tried)?.variables ?? []).toReversed();
  const suspects = suspectsOf(reading, tried, read);
  const weights = new Map(
    suspects.map((name) => [name, blameOf(name, tried) + (isLacking(name) ? lacking : 0)]),
  );
  const blamed = suspects.filter((name) => weights.get(name)! >= named);
  const others = suspects
    .filter(
      (name) =>
        !blamed.includes(name) && name !== 'NODE_ENV' && read.includes(name) && weights.get(name)! >= lacking,
    )
    .sort((a, b) => weights.get(b)! - weights.get(a)!);
  const rounds = (names: readonly string[], count: number): Variables[] => {
    const all = Array.from({ length: count }, () => new Map<string, string | null>());
    for (const name of names) {
      const left = valuesFor(name, reading, tried).filter((value) => !used.has(`${name}=${value}`));
      for (const [at, value] of left.entries()) all[at]?.set(name, value);
    }
    return all.filter(({ size }) => size > 0);
  };
  const demanded = blamed.filter((name) => !isSet(name));
  const isUp = seen.obstacleOf(tried) === undefined;
  const known = seen.databasesOf(tried.app).flatMap(({ variables }) => variables);
  const lacksAddress = seen.missesDatabase(tried) && !known.some((name) => isUp || read.includes(name));
  // The last variable that a program has read in vain is often the address that it has given to its driver.
  const addresses = (lacksAddress ? read.filter(isLacking) : [])
    .filter((name) => weights.has(name) || (isAddress(name, null) && serverOfVariable(name)))
    .sort((a, b) => Number(isAddress(b, null)) - Number(isAddress(a, null)))
    .slice(0, 2)
    .map((name) => new Map([[name, addressFor(name, tried)]]));
  const resembling = others.filter((name) => isLacking(name) && weights.get(name)! >= likely).slice(0, 1);
  const ofRequests =
    seen.serverErrorsOf(tried).length > 0 ? [...demanded.filter(isLacking), ...resembling] : [];
  if (isUp) return [...addresses, ...rounds(ofRequests, 1)];
  const sure = [...rounds(demanded, 4), ...rounds(blamed.filter(isSet), 3)];
  if (seen.levelOf(tried) === seen.levels.setUpFails)
    return [...sure, ...addresses, ...rounds(resembling, 1)];
  return [
    ...[...sure, ...rounds(others.slice(0, 1), 1), ...addresses],
    ...others.slice(1, 3).flatMap((name) => rounds([name], 1)),
    ...rounds(others.filter(isLacking), 1),
    ...rounds(sources.words.has('NODE_ENV') ? ['NODE_ENV'] : [], 2),
    ...rounds(others.slice(0, 1), 3).slice(1),
  ];
}

/** Packages read many variables that the project does not know. */
function suspectsOf({ sources }: Reading, tried: seen.Tried, read: readonly string[]): string[] {
  const { given } = tried.guess.start;
  // A validator may get a copy of the environment, so that only its error shows what it asks for.
  const complaint = seen.complaintOf(tried);
  // A log begins its lines in the same way: `ERROR: …`.
  const labels = (complaint.match(/[A-Z]{3,}(?=:)/g) ?? []).filter((name) => sources.variables.has(name));
  const quoted = new Set([
    ...(complaint.match(/\b[A-Z][A-Z\d]*_\w+|[A-Z]{3,}(?=["']| has)/g) ?? []),
    ...labels,
  ]);
  const isKnown = (name: string): boolean =>
    [given, sources.variables, quoted].some((names) => names.has(name)) ||
    (name.includes('_') && sources.words.has(name));
  const all = [
    ...read.filter(isKnown),
    ...[...quoted].filter((name) => sources.words.has(name)),
    ...given.keys(),
  ];
  return [...new Set(all)].filter((name) => name !== 'NODE_OPTIONS' && name !== 'TZ');
}
