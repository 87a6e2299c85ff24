/**
 * A violation reported: the sentence, the observations that conflict, the faults in force, the timeline of
 * what led to it, and the command that runs it again.
 */
import { wayLines } from '../../properties/data/mistake.ts';
import type { Evidence, Finding } from '../../properties/finding.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import { faultsByState } from '../result/finding-faults.ts';
import type { EventData, ExplainedViolation, FaultData, ViolationKind } from '../result/tally.ts';
import { shownRun } from '../result/tally.ts';
import { placesOf, statesIn, timelineSentence } from '../timeline/step.ts';
import { alsoViolatedSentence, sidesOf } from '../words/about-words.ts';
import { goOnCommand, replayCommands } from '../words/commands.ts';
import { eventText } from '../words/event-text.ts';
import { faultOnHosts } from '../words/fault-words.ts';
import { columns, counted, exact, hanging, instant, label, wrap } from '../words/figures.ts';
import { headingOf } from '../words/heading.ts';
import { secondRunSentence } from './second-run-words.ts';
import { notShrunkSentence, shrunkSentence } from '../words/shrunk-words.ts';
import type { Style } from '../words/style.ts';
import { formatExplanation } from './explanation.ts';
import { treatmentOf } from '../layer.ts';

/** More of the last events than this would push the sentence off the screen. */
const maxLastEvents = 12;
const maxSeedsNamed = 6;

const maxHostsFocused = 3;

/** The last lines say what to type next. */
type NextSteps = (violation: ExplainedViolation) => readonly string[];

/**
 * Tells a violation that several seeds may show; `runs` is the number of seeds of its scenario that were
 * done.
 */
export function formatKind(
  kind: ViolationKind,
  runs: number,
  style: Style,
  next: NextSteps = replayHere,
  code: readonly string[] = [],
): string[] {
  // Each trial belongs to one seed, so their number says nothing.
  return format(
    shownRun(kind),
    style,
    kind.example.finding.subject === undefined ? [seenIn(kind.seeds, runs)] : [],
    next,
    code,
  );
}

export function formatViolation(
  violation: ExplainedViolation,
  style: Style,
  next: NextSteps = replayHere,
): string[] {
  return format(violation, style, [], next);
}

function format(
  violation: ExplainedViolation,
  style: Style,
  more: readonly string[],
  next: NextSteps,
  code: readonly string[] = [],
): string[] {
  return [headLine(violation, style), ...formatBody(violation, more, next(violation), code)];
}

export function headLine(violation: ExplainedViolation, style: Style): string {
  const { finding, shrunkFrom: from } = violation;
  const where =
    (finding.subject === undefined ? undefined : finding.place) ??
    `${instant(finding.at)} (event ${exact(finding.seq)})`;
  return `${style.bad('✗')} ${style.strong(headingOf(finding))} — ${violation.scenario}, seed ${(from ?? violation).seed}, at ${where}`;
}

export function evidenceLines(evidence: readonly Evidence[], run: RunHosts): string[] {
  return evidence.flatMap((e) => hanging(`    ${moment(e.at, e.node, run)}  `, e.text));
}

/**
 * All below the heading.
 * @param more lines after the timeline
 * @param next the last lines
 * @param code the lines of the program, if the caller can read its files
 */
export function formatBody(
  violation: ExplainedViolation,
  more: readonly string[],
  next: readonly string[],
  code: readonly string[] = [],
): string[] {
  const { finding, explanation, shrunkFrom: from } = violation;
  const sections = [
    from === undefined ? [] : wrap(shrunkSentence(from), columns - 2).map((line) => `  ${line}`),
    violation.whyNotShrunk === undefined ? [] : hanging('  ', notShrunkSentence(violation.whyNotShrunk)),
    wrap(finding.message, columns - 2).map((line) => `  ${line}`),
    alsoViolatedLines(finding),
    secondRunLines(violation),
    finding.cause === undefined ? [] : hanging('  Cause: ', finding.cause),
    code.length > 0 ? code : placeLines(violation),
    // Details say what the evidence does, and more.
    (finding.details ?? []).every((line) => line === finding.editLine)
      ? evidenceLines(finding.evidence, violation)
      : [],
    (treatmentOf(finding).wholeDetails ?? finding.details ?? []).map(detailLine),
    sidesOf(finding, violation).flatMap(([name, text]) => hanging(label(name), text)),
    ...(explanation === undefined
      ? [
          [
            ...faults(violation),
            ...whatLed(violation),
            ...stateLines(violation),
            ...advice(violation),
            ...more,
          ],
        ]
      : [
          [...faults(violation), ...whatLed(violation)],
          ...formatExplanation(explanation, violation),
          [...advice(violation), ...more],
        ]),
    next,
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines) => ['', ...lines]);
}

export function alsoViolatedLines(finding: Finding): readonly string[] {
  const sentence = alsoViolatedSentence(finding);
  return sentence === null ? [] : hanging('  ', sentence);
}

export function secondRunLines({ secondRun }: ExplainedViolation): readonly string[] {
  return secondRun === undefined ? [] : hanging('  ', secondRunSentence(secondRun));
}

/** The state of each server at the violation, if the processes have `describe()`. */
export function stateLines(violation: ExplainedViolation): readonly string[] {
  const lines = statesIn(violation.timeline).flatMap(({ node, text }, i) =>
    hanging(`${label(i === 0 ? 'states' : '')}${hostName(node, violation)}: `, text),
  );
  const fromUs = violation.timeline?.at(-1)?.statesFromUs;
  if (fromUs === undefined) return lines;
  const limit = `These states are large, so the timeline has their changes only from ${instant(fromUs)} on.`;
  return [...lines, ...hanging(label(''), limit)];
}

export function detailLine(line: string): string {
  return line === '' ? '' : `    ${line}`;
}

function placeLines(violation: ExplainedViolation): readonly string[] {
  const { timeline } = violation;
  const { places = [], way = [] } = timeline?.at(-1)?.mistake ?? {};
  if (places.length === 0) return [];
  return [
    ...hanging(label('place'), places.join(', ')),
    ...wayLines(way).flatMap((line) => hanging(label(''), line)),
  ];
}

export function replayHere(violation: ExplainedViolation): string[] {
  return [
    ...replayCommands(violation).map(([name, command]) => `${label(`${name}:`)}${command}`),
    // The options are for the run that is shown.
    ...((violation.shrunkFrom !== undefined && violation.repro === null) || isUntold(violation)
      ? []
      : debugLines(violation)),
    ...goOn(violation),
  ];
}

/** The run of a finding with a subject gets its timeline only in a replay. */
function isUntold(violation: ExplainedViolation): boolean {
  const { finding } = violation;
  const { timeline } = violation;
  return finding.subject !== undefined && timeline === undefined;
}

function goOn(violation: ExplainedViolation): string[] {
  const command = goOnCommand(violation, violation.explanation);
  return command === null ? [] : [`${label('Find cause:')}${command}`];
}

/** The options that stop a replay at the right moment, and what they do. */
function debugLines(violation: ExplainedViolation): string[] {
  const { until, names, dumped } = debugTarget(violation);
  const hosts = names.length === 0 ? '' : ` --focus ${names.join(',')} --dump ${dumped.join(',')}`;
  const printed = names.length === 0 ? 'the last events before it' : "the hosts' last events and state";
  return [
    `${label('Debug:')}replay with --until ${until}${hosts}`,
    `${label('')}(stops at that event; prints ${printed})`,
    ...(statesIn(violation.timeline).length === 0
      ? []
      : [`${label('')}or with --changes (prints every change of a state)`]),
  ];
}

/**
 * The event at which a replay should stop, and the hosts involved. After experiments, that is where the
 * failing run parts from the one that holds.
 */
function debugTarget(violation: ExplainedViolation): {
  until: number;
  names: readonly string[];
  dumped: readonly string[];
} {
  const { finding, lastEvents, explanation } = violation;
  const timeline = violation.timeline ?? [];
  const parting = explanation?.beside?.failing.find(({ node }) => node !== null);
  const deciding = parting ?? timeline.find(({ decides }) => decides === true);
  if (deciding?.node != null) {
    const { node, seq, message } = deciding;
    const names = [...new Set([message?.from ?? node, node])].map((host) => hostName(host, violation));
    return { until: seq, names, dumped: names.slice(-1) };
  }
  const hosts = [...new Set(finding.evidence.map((e) => e.node))].slice(0, maxHostsFocused);
  // If only clients have noticed the violation, its cause is still in the state of a server.
  const servers = statesIn(timeline).map(({ node }) => node);
  const added = hosts.some((host) => servers.includes(host)) ? [] : servers;
  const names = [...hosts, ...added].map((host) => hostName(host, violation));
  const dumped = added.length > 0 ? names.slice(hosts.length) : names.slice(-1);
  // A finding at the end of the run happened before: at the last event in its evidence of these hosts.
  const isLate = (finding.evidence.at(-1)?.at ?? finding.at) < finding.at;
  return { until: (isLate ? lastEvents.at(-1)?.seq : undefined) ?? finding.seq, names, dumped };
}

function seenIn(seeds: readonly number[], runs: number): string {
  return `${label('seen in')}${exact(seeds.length)} of ${counted(runs, 'seed')}: ${someSeeds(seeds)}`;
}

/** The lowest seeds: `2, 3, 5, 6, 7, 9, …` */
export function someSeeds(seeds: readonly number[]): string {
  const sorted = [...seeds].sort((a, b) => a - b);
  return `${sorted.slice(0, maxSeedsNamed).join(', ')}${sorted.length > maxSeedsNamed ? ', …' : ''}`;
}

function moment(at: number, host: number, run: RunHosts): string {
  return `${instant(at)}  ${hostName(host, run)}`;
}

/** The faults near the violation, or all faults of a shrunk run. */
function faults(violation: ExplainedViolation): string[] {
  return faultsByState(violation)
    .flatMap(({ state, faults }) => faults.map((fault) => `${state}: ${faultWords(fault, violation)}`))
    .flatMap((text, i) => hanging(label(i === 0 ? 'faults' : ''), text));
}

function faultWords({ fault, hosts, fromUs, toUs }: FaultData, run: RunHosts): string {
  const span = Number.isFinite(toUs)
    ? `${instant(fromUs).slice(0, -2)}–${instant(toUs)}`
    : `from ${instant(fromUs)} on`;
  return `${faultOnHosts(fault, hosts, run)}, ${span}`;
}

/** The timeline; where there is none, the last events of the hosts involved. */
function whatLed(violation: ExplainedViolation): string[] {
  const { lastEvents } = violation;
  const timeline = violation.timeline ?? [];
  if (timeline.length === 0) return before(lastEvents, violation);
  const digits = String(timeline.length).length;
  const widest = Math.max(...timeline.map((step) => instant(step.at).length));
  const steps = timeline.flatMap((step, i) => {
    const { number, at, seq, decides, skipped } = step;
    const gap =
      skipped === undefined
        ? []
        : [
            `${label(i === 0 ? 'timeline' : '')}${'⋮'.padStart(digits)}  ${counted(skipped, 'step')} not shown`,
          ];
    const word = decides === true ? 'trigger' : i === 0 && gap.length === 0 ? 'timeline' : '';
    const head = `${label(word)}${String(number).padStart(digits)}  ${instant(at).padStart(widest)}  `;
    const where = [...placesOf(step), `event ${exact(seq)}`].join(', ');
    return [...gap, ...hanging(head, `${timelineSentence(step, violation)} (${where})`)];
  });
  const trigger = timeline.find(({ decides }) => decides === true);
  if (trigger === undefined) return steps;
  const legend = `("trigger" marks step ${trigger.number}: the failure went away when Stormglass moved or removed that step)`;
  return [...steps, ...hanging(label(''), legend)];
}

/** Says what to do about the violation, if that is known. */
export function advice({ isolation }: ExplainedViolation): string[] {
  return isolation === undefined ? [] : hanging(label('isolation'), isolation);
}

function before(events: readonly EventData[], run: RunHosts): string[] {
  return events
    .slice(-maxLastEvents)
    .flatMap((event, i) =>
      hanging(
        `${label(i === 0 ? 'before that' : '')}${moment(event.at, event.host, run)}  `,
        eventText(event, run),
      ),
    );
}
