/**
 * The reasons for which runs without a violation have not passed: they have tested too little. This is the
 * only list of them. `verdict.ts` turns it into exit code 4, and every report quotes it.
 */
import { sum } from 'd3-array';
import { counted, exact } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';
import { whyCallsFailed } from './counts/call-errors.ts';
import { mayLackMessages, undecodedIn } from './counts/raft-messages.ts';
import { unstruckFaultsIn } from './counts/written-faults.ts';
import { hasNoWorkingCall } from './idle-baseline.ts';
import { idleIn, idleRunsIn } from './idle-runs.ts';
import { isPartial } from './selection.ts';
import type { ScenarioTally } from './tally.ts';
import { mistranslationsIn } from './translated-rules.ts';
import { checkedIn, uncheckedGroups, unexpectedlyUnchecked, unnotedRoles } from './unchecked.ts';

export interface Untested {
  /** A clause without a full stop, short enough for a headline. */
  readonly why: string;
  /** Sentences with further facts, and what to do. */
  readonly details?: string | undefined;
  /** Set if only this property is concerned. */
  readonly property?: string;
  /** Set if the runs did too little work, so that no property has passed. */
  readonly isIdle?: true;
}

/** All that the runs of a scenario have left untested, the most basic first. */
export function untestedIn(tally: ScenarioTally): readonly Untested[] {
  const idle = idleWork(tally);
  return [
    ...idle,
    ...missedNotes(tally).map((why) => ({ why })),
    ...(tally.kinds.length > 0 ? [] : unstruckFaultsIn(tally.counters)),
    // Without work, no property can run, so naming each would only hide the cause.
    ...(idle.length > 0 ? [] : idleProperties(tally)),
    ...(idle.length > 0 ? [] : mistranslatedRules(tally)),
    ...(coverageChecked(tally) ? untriedIn(tally).map((why) => ({ why })) : []),
  ];
}

/**
 * Those of `untestedIn` that keep the scenario from passing. In a shard or a single seed they do not, because
 * other seeds may make up for them. No seed does that if the system does not even work without faults.
 */
export function missedIn(tally: ScenarioTally): readonly Untested[] {
  return tally.part === undefined || hasNoWorkingCall(tally) ? untestedIn(tally) : [];
}

export function inWords({ why, details }: Untested): string {
  return details === undefined ? why : `${why}. ${details.replace(/\.$/, '')}`;
}

/** The runs that did their scenario's work, or found a violation. */
export function checkedRunsIn(tally: ScenarioTally): number {
  return tally.seeds - sum(idleRunsOf(tally), ({ runs }) => runs);
}

/** A written run may be meant to let no call succeed. */
function idleRunsOf(tally: ScenarioTally): ReturnType<typeof idleRunsIn> {
  return isWrittenRun(tally) || tally.about.traits?.mayBeIdle ? [] : idleRunsIn(tally.counters);
}

/** A sentence about the other runs. Null if there are none. */
export function whyRunsWereIdle(...tallies: readonly ScenarioTally[]): string | null {
  const idle = tallies.flatMap(idleRunsOf);
  const total = sum(idle, ({ runs }) => runs);
  const reasons = [...new Set(idle.map(({ why }) => why))].join(', or ');
  return total === 0 ? null : `${counted(total, 'run was', 'runs were')} not checked, because ${reasons}.`;
}

/** Whether the scenario comes from `exactly()`. Its author may well mean that every operation fails. */
function isWrittenRun({ about }: ScenarioTally): boolean {
  return about.minSeeds === Number.MAX_SAFE_INTEGER;
}

function idleWork(tally: ScenarioTally): readonly Untested[] {
  const { seeds, kinds, counters, unserved } = tally;
  if (isWrittenRun(tally) || kinds.length > 0) return [];
  const ofAll = idleIn(tally);
  if (ofAll !== null) return [{ why: ofAll, isIdle: true }];
  const idleRuns = seeds - checkedRunsIn(tally);
  if (2 * idleRuns <= seeds) return [];
  const reasons = idleRunsOf(tally).map(({ why }) => why);
  const cause =
    unserved === undefined ? whyCallsFailed(counters) : `in seed ${unserved.seed}, ${unserved.why}`;
  const why = `in ${exact(idleRuns)} of ${counted(seeds, 'run')}, ${reasons.join(', or ')}`;
  return [{ why, details: cause && `For example, ${cause}.`, isIdle: true }];
}

function idleProperties(tally: ScenarioTally): readonly Untested[] {
  const { seeds, kinds, known = [], undecided } = tally;
  // A violation ends its run, perhaps before the other properties have had their turn.
  const stopped = new Set(known.flatMap((kind) => kind.seeds)).size;
  if (kinds.length > 0 || stopped >= seeds || isPartial(tally)) return [];
  const idle = unexpectedlyUnchecked(tally)
    .filter(({ property }) => !undecided.some((open) => open.property === property))
    .map(({ property, why }) => ({
      property,
      why: `the property ${oneLine(property, 60)} had nothing to check`,
      details: why,
    }));
  return isWrittenRun(tally) ? ofWrittenRun(tally, idle) : idle;
}

function mistranslatedRules(tally: ScenarioTally): readonly Untested[] {
  const isStopped = tally.kinds.length + (tally.known ?? []).length > 0;
  if (isStopped || isWrittenRun(tally) || missedNotes(tally).length > 0) return [];
  return mistranslationsIn(tally).map(({ property, lack }) => ({
    property,
    why: `the function message() left ${property} unchecked: ${lack}`,
    details: 'Let it return that message with all its fields, under the names of the Raft paper.',
  }));
}

/** A written run is often about one property of its scenario, so it is enough that any has checked it. */
function ofWrittenRun(tally: ScenarioTally, idle: readonly Untested[]): readonly Untested[] {
  if (checkedIn(tally).some(({ property, count }) => count > 0 && property !== 'process-alive')) return [];
  const uncalled = uncalledChecksIn(tally).map((property) => ({
    property,
    why: `${oneLine(property, 60)}() was never called`,
    details:
      'It runs after the faults have ended, so give exactly() a healMs, such as { quorum: 0, all: 60_000 }.',
  }));
  return [...idle, ...uncalled];
}

/** The `atEnd()` functions that no run has called, because none had a healed phase. */
export function uncalledChecksIn({ about, switchedOff, seeds }: ScenarioTally): readonly string[] {
  return about.assumptions
    .filter(({ assumes }) => assumes.includes('healed-at-end'))
    .map(({ property }) => property)
    .filter((property) => switchedOff.some((off) => off.property === property && off.seeds === seeds));
}

/** Ordinary programs show Raft, locks and barriers only by notes. Checkers and aimed faults need them. */
export function missedNotes(tally: ScenarioTally): readonly string[] {
  if (tally.about.traits?.showsByNotes !== true || tally.kinds.length > 0 || isPartial(tally)) return [];
  if (mayLackMessages(tally.counters)) return [];
  const groups = uncheckedGroups(tally).map(({ name }) => name);
  const lack =
    undecodedIn(tally.counters) > 0
      ? 'no note and no message that could be decoded showed one'
      : 'no program reported one with a note';
  return [
    ...(groups.length === 0
      ? []
      : [`the checkers of ${new Intl.ListFormat('en-GB').format(groups)} had nothing to check`]),
    ...unnotedRoles(tally).map((role) => `a fault aims at the ${role}, but ${lack}`),
  ];
}

/** Whether each fault must have fired, and each goal been reached: from a scenario's `minSeeds` on. */
export function coverageChecked(tally: ScenarioTally): boolean {
  return tally.seeds >= tally.about.minSeeds && !isPartial(tally) && tally.part === undefined;
}

/** Faults that never fired or had no effect, and goals that were never reached, each in a few words. */
export function untriedIn(tally: ScenarioTally): readonly string[] {
  const { about, faults, touched } = tally;
  const goals = tally.goalHits;
  const untouched = Object.keys(faults).filter(
    (name) => (faults[name] === 0 || touched[name] === 0) && about.optionalFaults?.includes(name) !== true,
  );
  return [
    ...untouched.map((name) => {
      const fired = faults[name] ?? 0;
      return fired === 0
        ? `the fault ${name} never occurred`
        : `the fault ${name} occurred ${counted(fired, 'time')} but had no effect`;
    }),
    ...Object.keys(goals)
      .filter((name) => goals[name] === 0)
      .map((name) => `the state ${name} was never reached`),
  ];
}
