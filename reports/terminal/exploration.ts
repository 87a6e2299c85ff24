/** Puts into words what an exploration covered and found. */
import { columns, counted, duration, exact, hanging, instant, label, short, wrap } from '../words/figures.ts';
import type { Style } from '../words/style.ts';
import { oneLine } from '../words/visible-text.ts';

export interface ExploredBounds {
  readonly servers: number;
  readonly operations: number;
  readonly crashes: number;
  readonly deviations: number;
  readonly hold: number;
  readonly events: number;
}

export interface ExplorationFacts {
  readonly bounds: ExploredBounds;
  readonly runs: number;
  /** Schedules left out, because they are the same as others for every host. */
  readonly same: number;
  /** All schedules with fewer deviations than this were tried. */
  readonly level: number;
  readonly complete: boolean;
  readonly violated: boolean;
  /** The properties that had nothing to check in any run. */
  readonly idle: readonly string[];
  /** The first event that differed when a schedule ran again. */
  readonly difference: string | null;
  /** Properties whose check at the end of a run was skipped. Their checks during a run were made. */
  readonly openEnded: readonly string[];
}

export function formatIdle(properties: readonly string[]): string {
  const names = properties.map((id) => oneLine(id, 60)).join(', ');
  return `Too little was tested: ${names} had nothing to check in any run. A handler must name a kind that your processes emit, and a property that only waits for something bad needs mayNeverRun: true. To check the end of a run, use "stormglass run", because the search cuts each run off.`;
}

/** A deviation from the calm order: its time, the number of the event before it, and a sentence. */
export interface DeviationData {
  readonly seq: number;
  readonly at: number;
  readonly text: string;
}

/** `3 servers and 2 operations` */
function formatCluster({ servers, operations }: ExploredBounds): string {
  return `${counted(servers, 'server')}${operations === 0 ? '' : ` and ${counted(operations, 'operation')}`}`;
}

/** `every way to add up to 1 crash and 1 other deviation to the default order of events` */
function formatSpace({ crashes, deviations }: ExploredBounds): string {
  const added = [
    ...(crashes > 0 ? [counted(crashes, 'crash', 'crashes')] : []),
    ...(deviations > 0 ? [counted(deviations, crashes > 0 ? 'other deviation' : 'deviation')] : []),
  ];
  if (added.length === 0) return 'only the default order of events';
  const nothingElse = deviations === 0 ? ', and no other deviation,' : '';
  return `every way to add up to ${added.join(' and ')}${nothingElse} to the default order of events`;
}

/** `All runs with up to 2 deviations passed.` */
function formatHeld(level: number): string {
  if (level === 0) return '';
  return level === 1
    ? ' The run without any deviation passed.'
    : ` All runs with up to ${counted(level - 1, 'deviation')} passed.`;
}

/** What can happen to a real cluster, but happens in no run of a complete search with these bounds. */
export function notTriedWithin({ crashes, deviations, hold }: ExploredBounds): string[] {
  const longHolds = `other deviations together with a message that is held for more than ${counted(hold, 'step')} (--hold)`;
  return [
    crashes === 0 ? 'crashes' : 'two servers down at once',
    ...(deviations === 0 ? ['lost or late messages', 'early timers'] : []),
    ...(deviations > 0 && crashes + deviations > 1 ? [longHolds] : []),
    'other random numbers (--seed)',
    'clock drift',
    'slow fsyncs',
    'duplicated messages',
    'disk faults',
  ];
}

/** The verdict, and exactly what was covered. */
export function formatExploration(facts: ExplorationFacts, style: Style): string[] {
  const { bounds, same, openEnded } = facts;
  const [mark, verdict] = verdictOf(facts, style);
  const notes = [
    'In the default order, messages arrive at once and nothing fails. A deviation is a crash, a lost, held or overtaken message, or an early timer or restart.',
    `Each run was stopped ${counted(bounds.events, 'event')} after its last deviation.`,
    ...(same === 0
      ? []
      : [
          `${counted(same, 'more order was', 'more orders were')} skipped, because each host would see the same events as in one that was tried.`,
        ]),
    ...(openEnded.length === 0
      ? []
      : [
          `Properties were checked during each run, but the checks that these make at the end of a complete run were skipped: ${openEnded.join(', ')}.`,
        ]),
  ];
  const indented = (text: string): string[] => wrap(text, columns - 2).map((line) => `  ${line}`);
  return [
    ...wrap(verdict, columns - 2).map((line, i) => `${i === 0 ? mark : ' '} ${line}`),
    ...(facts.difference === null ? indented(notes.join(' ')) : []),
    // It stays one line, so that the end of a log shows it whole.
    ...(facts.complete && !facts.violated ? [`  Not tried: ${notTriedWithin(bounds).join(', ')}.`] : []),
  ];
}

function verdictOf(facts: ExplorationFacts, style: Style): readonly [mark: string, verdict: string] {
  const { bounds, runs, level, complete, violated, difference } = facts;
  if (difference !== null)
    return [
      style.bad('✗'),
      `Not deterministic: repeating one order of events gave a different run. ${difference}`,
    ];
  const space = formatSpace(bounds);
  const cluster = formatCluster(bounds);
  if (violated)
    return [
      style.bad('✗'),
      `Found a violation after ${counted(runs, 'run')} of ${cluster}, while trying ${space}.${formatHeld(level)}`,
    ];
  if (complete && facts.idle.length > 0) return [style.warn('?'), formatIdle(facts.idle)];
  if (complete) {
    const all = runs === 1 ? '1 run' : `${short(runs)} runs`;
    return [style.good('✓'), `No violation in ${all} of ${cluster}. The search covered ${space}.`];
  }
  return [
    style.warn('?'),
    `Not complete: no violation in ${counted(runs, 'run')} of ${cluster}, but the search stopped while trying ${space}.${formatHeld(level)}`,
  ];
}

/** The search stopped, because an event did not end. @param frames where it was, innermost first */
export function formatEndless(limitMs: number, frames: readonly string[], style: Style): string[] {
  return [
    `${style.bad('✗')} An event did not end within ${duration(limitMs * 1_000)}, so the search stopped.`,
    ...frames.map((frame) => `    ${frame}`),
  ];
}

export function formatSearching(at: {
  readonly runs: number;
  readonly level: number;
  readonly seconds: number;
}): string {
  return `  ▸ runs with ${counted(at.level, 'deviation')} · ${counted(at.runs, 'run')} · ${exact(at.runs / at.seconds)} runs/s`;
}

export function formatDeviations(deviations: readonly DeviationData[]): string[] {
  if (deviations.length === 0) return [`${label('deviations')}none: this is the default order of events`];
  return deviations.flatMap(({ at, seq, text }, i) =>
    hanging(
      `${label(i === 0 ? 'deviations' : '')}${i + 1}  ${instant(at)}  `,
      `${text} (after event ${exact(seq)})`,
    ),
  );
}
