/** Names the properties and the waits that were not checked, and the notes that a program lacks. */
import { sum } from 'd3-array';
import { checkerGroups, formatCodeLine, type CheckerGroup } from '../result/checker-groups.ts';
import { isOfOwnRaft } from '../result/counts/raft-messages.ts';
import type { ScenarioTally } from '../result/tally.ts';
import {
  groupOf,
  idleHandlersIn,
  isForCoreOnly,
  uncheckedGroups,
  uncheckedIn,
  unnotedRoles,
  whyNotedTooLate,
  type CountedRuns,
} from '../result/unchecked.ts';
import { counted, hanging, label } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';
import { untestedIn } from '../result/untested.ts';

const scenariosNamedMax = 4;

/** Beside a violation, it does not matter what was not checked. */
export function formatAllUnchecked(scenarios: readonly ScenarioTally[]): string[] {
  const passing = scenarios.filter(({ kinds }) => kinds.length === 0);
  return [...formatIdleProperties(passing, scenarios.length === 1), ...formatPartlyChecked(passing)];
}

export function formatPartlyChecked(all: readonly CountedRuns[]): string[] {
  const countOf = (section: string): number =>
    sum(all, ({ counters }) => sum(Object.values(counters?.[section] ?? {})));
  const waits = countOf('unchecked-waits');
  const servers = countOf('unchecked-servers');
  const why = `${waits === 1 ? 'its' : 'their'} time had not run out, or the run could not show what ${waits === 1 ? 'it' : 'they'} waited for`;
  const ends = new Set(all.flatMap(({ counters }) => Object.keys(counters?.['unchecked-ends'] ?? {})));
  const handlers = new Set(
    all.flatMap(idleHandlersIn).map(({ property, kind }) => oneLine(`${kind} of ${property}`, 120)),
  );
  const texts = [
    handlers.size > 0 &&
      `${handlers.size === 1 ? 'the handler' : 'the handlers'} ${[...handlers].join(', ')} (no run emitted such an observation)`,
    ends.size > 0 &&
      `what ${[...ends].map((id) => oneLine(id, 60)).join(', ')} would check at the end of a run, because this run in rounds ends early`,
    waits > 0 && `${counted(waits, 'wait')} of clients (${why})`,
    servers > 0 &&
      `${counted(servers, 'server')} that ${servers === 1 ? 'was' : 'were'} not ready when the run ended, but not yet for as long as progressBoundMs`,
    countOf('only-clients') > 0 &&
      'whether the servers recover: progress checked only the clients. To check the servers, give their process a function whyNotReady()',
  ];
  return texts.flatMap((text) => (text === false ? [] : hanging(label('not checked'), text)));
}

function formatIdleProperties(passing: readonly ScenarioTally[], isOnlyScenario: boolean): string[] {
  const minor = passing.filter(
    (one) => uncheckedIn(one).length > 0 && uncheckedGroups(one).length + unnotedRoles(one).length === 0,
  );
  const joined = minor.length > scenariosNamedMax ? minor : [];
  const lines = passing
    .filter((one) => !joined.includes(one))
    .flatMap((one) => formatUnchecked(one, isOnlyScenario ? '' : `${one.about.name}: `));
  if (joined.length === 0) return lines;
  const names = new Set(joined.flatMap(uncheckedIn).map(({ property }) => oneLine(property, 60)));
  const text = `in each of ${counted(joined.length, 'scenario')}, some of these properties had nothing to check: ${[...names].sort().join(', ')}`;
  return [...lines, ...hanging(label('not checked'), text)];
}

/** @param whose the scenario and a colon, if there are several */
export function formatUnchecked(runs: ScenarioTally, whose = ''): string[] {
  // `formatUntested` has a line of its own for each of these.
  const explained = untestedIn(runs).map(({ property }) => property);
  const groups = uncheckedGroups(runs);
  const single = uncheckedIn(runs)
    .map(({ property }) => property)
    .filter((property) => !explained.includes(property))
    .filter((property) => !groups.some((group) => group === groupOf(property, runs)));
  const ofCore = single.filter((property) => isForCoreOnly(property, runs));
  const names = [
    ...groups.map(({ name }) => `all checkers of ${name}`),
    ...single.filter((one) => !ofCore.includes(one)).map((one) => oneLine(one, 60)),
    ...(ofCore.length === 0 ? [] : [`${counted(ofCore.length, 'rule')} of the built-in Raft`]),
  ];
  return [
    ...(names.length === 0
      ? []
      : hanging(
          label('not checked'),
          `${whose}${names.join(', ')} (the runs had nothing for ${names.length === 1 && single.length === 1 ? 'it' : 'them'} to check)`,
        )),
    ...notesToAdd(runs).map((line) => label('') + line),
  ];
}

/** Sentences, and lines of code. Empty unless a whole group of checkers, or a fault, lacks usable notes. */
export function notesToAdd(runs: CountedRuns): string[] {
  const groups = uncheckedGroups(runs);
  const whyLate = ({ lines }: CheckerGroup): string[] =>
    [...lines.keys()].flatMap((property) => whyNotedTooLate(property, runs) ?? []);
  return [
    ...groups.flatMap(whyLate).flatMap((text) => hanging(label(''), text).map((line) => line.trimStart())),
    ...missingNotes(
      runs,
      groups.filter((group) => whyLate(group).length === 0),
    ),
  ];
}

function missingNotes(runs: CountedRuns, unchecked: readonly CheckerGroup[]): string[] {
  // A checker that is undecided has got notes, and says itself what is wrong with them.
  const isUndecided = ({ lines }: CheckerGroup): boolean =>
    runs.undecided?.some(({ property }) => lines.has(property)) === true;
  const blind = runs.about?.traits?.showsByNotes === true ? unchecked.filter((one) => !isUndecided(one)) : [];
  const aimedAt = checkerGroups.filter(({ roles }) => unnotedRoles(runs).some((role) => roles.has(role)));
  const groups = [...new Set([...blind, ...aimedAt])];
  if (groups.length === 0) return [];
  if (isOfOwnRaft(runs.counters))
    return [
      'Stormglass recognised no leader in the messages between the replicas. The function "message" of',
      'raftScenario() can translate them to the names of the Raft paper.',
      'See docs/protocols/raft.md in the package.',
    ];
  const listed = uncheckedIn(runs).map(({ property }) => property);
  const lines = new Set([
    ...blind.flatMap((group) => linesFor(group, listed)),
    ...aimedAt.flatMap((group) => [...group.lines.values()][0]!.map(formatCodeLine)),
  ]);
  return [
    'Checkers and faults see only what a program reports with notes. Add these lines:',
    `  import { ${groups.map(({ notes }) => notes).join(', ')} } from 'stormglass/notes';`,
    ...[...lines].map((line) => `  ${line}`),
    'If your program already has these lines, no run has reached them.',
    'See docs/protocols/notes.md in the package.',
  ];
}

function linesFor({ lines }: CheckerGroup, listed: readonly string[]): readonly string[] {
  const all = [...lines];
  const [property, code] = all.find(([id]) => listed.includes(id)) ?? all[0]!;
  const own = code.map(formatCodeLine);
  return listed.includes(property) ? own : [...own, `// The scenario also needs the property ${property}.`];
}
