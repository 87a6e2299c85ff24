/** Renders docs/reference/checkers.md from the texts in this folder and from the real checkers. */
import { checkers, clientScenarios, raftScenarios, serveCheckers, sources } from './built-in.test-support.ts';
import { publicClient } from './client.test-support.ts';
import { barriers, concurrentWrites, limits, locks, watches } from './coordination.test-support.ts';
import type { Entry, Section } from './entry.test-support.ts';
import { userMachine } from './machine.test-support.ts';
import { cards, health, notes, races, serve, warnings } from './programs.test-support.ts';
import {
  linearizability,
  transactions,
  liveness,
  membership,
  protocolRules,
  raft,
  repairAndRest,
} from './raft.test-support.ts';

export const sections: readonly Section[] = [
  liveness,
  raft,
  linearizability,
  transactions,
  userMachine,
  locks,
  barriers,
  limits,
  concurrentWrites,
  watches,
  publicClient,
  membership,
  repairAndRest,
  protocolRules,
  cards,
  notes,
  races,
  health,
  warnings,
  serve,
];

/** `a`, `b` and `c` */
function codeList(names: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction'): string {
  return new Intl.ListFormat('en-GB', { type }).format(names.map((name) => `\`${name}\``));
}

const withoutLinearizability = raftScenarios
  .filter((scenario) => !scenario.checkers.some(({ id }) => id.startsWith('linearizable-')))
  .map(({ name }) => name);

const relyOnClocks = [...checkers.values()]
  .filter(({ assumes }) => assumes.includes('drift<=rho'))
  .map(({ id }) => id);

const introduction = [
  '# Checkers',
  '<!-- Generated from dev/documents/backends/checkers/. To renew it: npm run reference -->',
  'This page lists every built-in checker: what it promises, a short history that violates it, and what it needs to see. Use it to look up an id from a failure, such as `✗ election-safety`, or to choose checkers for a scenario.',
  'A _checker_, which the API calls a _property_, monitors one invariant during a simulated run. It reads _observations_, which are events such as “n0 was elected leader of term 3” or “this fsync has completed”. The checker `election-safety`, for example, remembers the leader of each term, and reports a violation when it observes a second one.',
  "Many checkers were written for _the core_, which is Stormglass's own Raft with keys, locks and barriers. The entry of such a checker usually lists the main observations that it reads. [A protocol of your own](docs/protocols/write-a-protocol.md) can emit the same observations as the core. For an unchanged Node program, Stormglass itself observes the clients' calls and the network traffic. A program can also make _notes_: it calls a function of `stormglass/notes` to report what it has done.",
  'In the histories, n0, n1 and n2 are the servers of a Raft group, and c0 and c1 are clients. The last step of each history is the one that breaks the rule.',
  '## Which checkers a scenario has',
  'A _scenario_ describes one test: the system, its workload and its faults. It has the checkers that you list in its field [`properties`](docs/reference/options.md#scenario), such as `properties: [...raftSafety, progress]`, and it always has [`process-alive`](#process-alive).',
  [
    '- **For the core,** list the array [`raftSafety`](#raft), and add [`lockProperties`](#locks) or [`barrierProperties`](#barriers) if the workload uses locks or barriers. The same arrays check programs that make [notes about their Raft, lock or barrier](docs/protocols/notes.md).',
    '- **For a protocol of your own,** list [`progress`](#progress), and the invariants that you write with [`property()`](docs/testbed/properties.md).',
    '- **For any system with clients,** list [`linearizable(model)`](#linearizability).',
    '- **For a backend,** list [`healthy()`](#the-health-of-a-backend), [`atomicCalls()`](#atomic-calls), [`lostUpdates()`](#lost-updates), or [the checkers for jobs, messages and stored data](#jobs-messages-and-stored-data). Add [assertions of your own](docs/backends/checks.md#your-own-assertions) with `atEnd()` or `checkNotes()`.',
    '- **For an existing Raft or lock library,** you list nothing, because [`raftScenario()`](docs/protocols/raft.md) and the scenarios of a [report card](#report-cards) choose their own checkers.',
  ].join('\n'),
  'Import these names from `stormglass`. The entries below also name single checkers of the core, such as `electionSafety` and `mergeLaws()`, which come from `stormglass/properties`. The finding [`lost-folder`](../testbed/disks.md#a-lost-folder) comes from a second run, and has no checker. Any other id that is not on this page either ends with the name of a note, as `all-done-sent` does, or was chosen by the scenario, for example as the first argument of `property()`.',
  `Every [built-in Raft scenario](docs/testbed/scenarios.md) has all of \`raftSafety\`, and most have further checkers. All of them check linearizability, except ${codeList(withoutLinearizability)}.`,
  '## Checkers that are reported as not checked',
  'A checker that had nothing to look at has not passed. For example, `lock-exclusion` proves nothing if no lock was ever granted. Most built-in checkers therefore count what they have checked, and the summary of a `run` without violations lists such a checker as _not checked_ if its count is zero in all runs. If you listed that checker yourself, and not through a list such as `raftSafety`, the campaign then [exits with 4](docs/testbed/how-it-works.md#what-a-pass-proves). Usually the workload never reached that situation, or your program does not make the notes that the checker needs. Some checkers of Raft, locks and barriers work only on the core, so they are not checked for your own Node programs.',
  `Some rules hold only if the clocks are reasonably accurate. Stormglass therefore skips checkers such as ${codeList(relyOnClocks)} in a run whose clocks may drift by more than the scenario's [\`rhoPpm\`](docs/reference/options.md#scenario), which is 1 % by default.`,
];

function needsOf({ observes = [], needs = '' }: Entry): string {
  if (observes.length === 0) return needs;
  return `The ${observes.length === 1 ? 'observation' : 'observations'} ${codeList(observes)}. ${needs}`.trim();
}

function enabledBy({ id, option }: Entry): string {
  if (id === 'process-alive') return 'Every scenario, even if it does not list `processAlive`.';
  if (id === 'linearizable-MODEL')
    return '`linearizable(model)`, with a model or the name of a built-in one.';
  const namesIn = (all: typeof sources): string[] =>
    all.filter((source) => source.checkers.some((one) => one.id === id)).map(({ name }) => name);
  const unless = option === undefined ? '' : `, unless you pass the option \`${option}: false\``;
  if (namesIn(sources).length > 0) return `${codeList(namesIn(sources), 'disjunction')}${unless}.`;
  const [first, ...others] = namesIn([
    ...raftScenarios,
    ...clientScenarios,
    { name: 'serve', checkers: serveCheckers },
  ]);
  const scenarios = others.length > 0 ? 'built-in scenarios, such as' : 'the built-in scenario';
  return `Only ${scenarios} \`${first}\`.`;
}

function blocksOf(entry: Entry, { entries }: Section): string[] {
  const lines = entry.history.map((line) => (typeof line === 'string' ? line : line[0]));
  const isViolation = entries !== warnings.entries && entry.id !== 'card-limits';
  return [
    `### \`${entry.id}\``,
    entry.promise,
    isViolation ? '**Violating history:**' : '**Reported history:**',
    lines.map((line, i) => `${i + 1}. ${line}`).join('\n'),
    ...(needsOf(entry) === '' ? [] : [`**Needs:** ${needsOf(entry)}`]),
    `**Enabled by:** ${enabledBy(entry)}`,
  ];
}

export function renderCheckers(): string {
  const blocks = sections.flatMap((section) => [
    `## ${section.title}`,
    section.introduction,
    ...section.entries.flatMap((entry) => blocksOf(entry, section)),
  ]);
  const text = `${[...introduction, ...blocks].join('\n\n')}\n`;
  // The texts link from the root of the repository, so that a search for a page's path finds them.
  return text.replaceAll('](docs/reference/', '](').replaceAll('](docs/', '](../');
}
