/**
 * How much each property has checked. One that checked nothing has not passed. Nothing is known of one
 * without a count: a user's own `watch` may keep none.
 */
import { missingNote } from '../../core/text/note-words.ts';
import { HANDLERS_SECTION, propertyAndRest } from '../../properties/data/heard.ts';
import { CHECKED_SECTION, MAY_CHECK_NOTHING_SECTION } from '../../properties/data/checked.ts';
import { checkerGroups, type CheckerGroup } from './checker-groups.ts';
import { whatWasEmitted } from './counts/emitted.ts';
import { isOfOwnRaft, wasHeard } from './counts/raft-messages.ts';
import type { ScenarioAbout, ScenarioTally } from './tally.ts';

/** The runs of a scenario, or one run. */
export interface CountedRuns extends Partial<Pick<ScenarioTally, 'counters' | 'kinds' | 'known'>> {
  readonly about?: Pick<ScenarioAbout, 'families' | 'traits'>;
  readonly undecided?: readonly { readonly property: string }[];
}

export interface CheckedProperty {
  readonly property: string;
  readonly count: number;
  /** In the plural: `elections`. */
  readonly things: string;
}

export interface Unchecked {
  readonly property: string;
  /** One or more sentences. */
  readonly why: string;
}

/** A property may count several things. Its greatest count stands for it. */
export function checkedIn({ counters }: CountedRuns): readonly CheckedProperty[] {
  const byProperty = new Map<string, CheckedProperty>();
  for (const [key, count] of Object.entries(counters?.[CHECKED_SECTION] ?? {})) {
    const [property, things] = propertyAndRest(key);
    if (count > (byProperty.get(property)?.count ?? -1))
      byProperty.set(property, { property, count, things });
  }
  return [...byProperty.values()];
}

export function uncheckedIn(runs: CountedRuns): readonly Unchecked[] {
  const violated = violatedIn(runs);
  return checkedIn(runs)
    .filter(({ property, count }) => count === 0 && !violated.includes(property))
    .map((one) => ({ property: one.property, why: whyNothing(one, runs) }));
}

function whyNothing({ property, things }: CheckedProperty, runs: CountedRuns): string {
  const { counters = {}, about } = runs;
  const heard = Object.keys(counters['notes'] ?? {});
  const missing = Object.keys(counters['needed-notes'] ?? {})
    .map(propertyAndRest)
    .flatMap(([id, names]) => (id === property ? [names.split('|')] : []))
    .find((names) => !names.some((name) => heard.includes(name)));
  if (missing !== undefined) return missingNote(missing, heard);
  const handlers = handlersIn(runs).flatMap((one) => (one.property === property ? one.kind : []));
  if (handlers.length > 0 && !mayCheckNothing(property, runs) && violatedIn(runs).length === 0) {
    const which = `${handlers.length === 1 ? 'handler' : 'handlers'} for ${handlers.join(', ')}`;
    return `Its ${which} never ran. ${whatWasEmitted(counters, handlers)} If it only waits for something bad, give it mayNeverRun: true.`;
  }
  const late = whyNotedTooLate(property, runs);
  if (late !== undefined) return late;
  const none =
    violatedIn(runs).length > 0
      ? `It had seen no ${things} when the runs ended.`
      : `There were no ${things}.`;
  if (isForCoreOnly(property, runs)) return 'It applies only to the built-in Raft.';
  const group = about?.traits?.showsByNotes === true ? groupOf(property, runs) : undefined;
  const calls = group?.lines
    .get(property)
    ?.map(({ code }) => code)
    .filter((code) => code.startsWith(`${group.notes}.`));
  return calls === undefined
    ? none
    : `${none} It needs ${new Intl.ListFormat('en-GB').format(calls)} of stormglass/notes.`;
}

/** The handlers of the properties that a user has written. */
function handlersIn({ counters }: CountedRuns): readonly { property: string; kind: string; runs: number }[] {
  return Object.entries(counters?.[HANDLERS_SECTION] ?? {}).map(([key, runs]) => {
    const [property, kind] = propertyAndRest(key);
    return { property, kind, runs };
  });
}

/** Why a property that a user has written has never run. Null if it has, or if it need not. */
export function neverRan(property: string, runs: CountedRuns): string | null {
  if (!handlersIn(runs).some((one) => one.property === property)) return null;
  return unexpectedlyUnchecked(runs).find((one) => one.property === property)?.why ?? null;
}

/** The handlers that never ran, although others of their property did. A rare event can be the reason. */
export function idleHandlersIn(runs: CountedRuns): readonly { property: string; kind: string }[] {
  const all = handlersIn(runs).filter(({ property }) => !mayCheckNothing(property, runs));
  const hasRun = (property: string): boolean => all.some((one) => one.property === property && one.runs > 0);
  return all.filter(({ property, runs }) => runs === 0 && hasRun(property));
}

function mayCheckNothing(property: string, { counters }: CountedRuns): boolean {
  return counters?.[MAY_CHECK_NOTHING_SECTION]?.[property] !== undefined;
}

/** For a property that has checked nothing. Undefined unless notes of grants came after their lease. */
export function whyNotedTooLate(property: string, { counters }: CountedRuns): string | undefined {
  if (counters?.['noted-after-lease']?.[property] === undefined) return undefined;
  return (
    'Each call of lock.acquired() came after its lease, which counts from askedAt, had ended. ' +
    'So two holders at once can be reported only as a warning. ' +
    'If the library retries or waits in a queue, take askedAt before its last request, or leave askedAt out.'
  );
}

/** The groups of which the scenario lists checkers, and none of them has checked anything. */
export function uncheckedGroups(runs: CountedRuns): readonly CheckerGroup[] {
  const unchecked = new Set(uncheckedIn(runs).map(({ property }) => property));
  const all = checkedIn(runs).map(({ property }) => property);
  return checkerGroups.filter((group) => {
    const own = all.filter((property) => groupOf(property, runs) === group);
    return own.length > 0 && own.every((property) => unchecked.has(property));
  });
}

/** The roles that faults have aimed at, and that no program has noted. */
export function unnotedRoles({ counters = {} }: CountedRuns): readonly string[] {
  const shown = isOfOwnRaft(counters) && wasHeard('AppendEntries', counters) ? ['raft.leads'] : [];
  const heard = [...Object.keys(counters['notes'] ?? {}), ...shown];
  return checkerGroups
    .flatMap(({ roles }) => [...roles])
    .filter(
      ([role, notes]) =>
        counters['aimed-at']?.[role] !== undefined && !heard.some((name) => notes.test(name)),
    )
    .map(([role]) => role);
}

/** A user's own property is in no group, even if it has the id or the family of a built-in one. */
export function groupOf(property: string, runs: CountedRuns): CheckerGroup | undefined {
  const group = checkerGroups.find(({ lines, ofCore }) => lines.has(property) || ofCore.includes(property));
  return runs.about?.families === undefined || familyOf(property, runs) === group?.family ? group : undefined;
}

/** Whether the runs are of ordinary programs, and no note could give the property anything to check. */
export function isForCoreOnly(property: string, runs: CountedRuns): boolean {
  if (runs.about?.traits?.showsByNotes !== true) return false;
  // It is in `raftSafety`, but checks sessions, so it says nothing of whether Raft was checked.
  if (property === 'exactly-once') return familyOf(property, runs) === 'raft';
  return groupOf(property, runs)?.ofCore.includes(property) === true;
}

/** These come in lists, such as `lockProperties` and `healthy()`. Few systems give work to a whole list. */
const listedFamilies: readonly (string | undefined)[] = [
  'raft',
  'locks',
  'barriers',
  'values',
  'run',
  'health',
];
const listedChecks = ['amplified', 'done-twice', 'half-done', 'lost-updates'];

/** Those that point to a mistake in the scenario, and keep it from passing. Reports only list the others. */
export function unexpectedlyUnchecked(runs: CountedRuns): readonly Unchecked[] {
  const hasHistory = checkedIn(runs).some(
    ({ property, count }) => count > 0 && familyOf(property, runs) === 'histories',
  );
  return uncheckedIn(runs).filter(({ property }) => {
    if (mayCheckNothing(property, runs)) return false;
    // A user's own property is in no list, whatever its id and its family are.
    if (handlersIn(runs).some((one) => one.property === property)) return true;
    const family = familyOf(property, runs);
    if (family === 'histories') return !hasHistory;
    return !listedFamilies.includes(family) && !listedChecks.includes(property);
  });
}

function familyOf(property: string, { about }: CountedRuns): string | undefined {
  return about?.families?.find((one) => one.property === property)?.family;
}

function violatedIn({ kinds = [], known = [] }: CountedRuns): readonly string[] {
  return [...kinds, ...known].map(({ property }) => property);
}
