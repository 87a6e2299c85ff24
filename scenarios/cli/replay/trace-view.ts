/** Chooses the lines of a trace that `replay` prints, and formats them. */
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import { eventText } from '../../../reports/words/event-text.ts';
import { exact, instant } from '../../../reports/words/figures.ts';
import type { TraceLine } from '../../engine/replay/trace-lines.ts';
import type { TracedEvent } from '../../engine/run/run-contract.ts';

export interface TraceFilter {
  /** Null: all hosts. */
  readonly focus: readonly number[] | null;
  /** The first event. */
  readonly from: number;
  /** Lines must contain this text, in upper or lower case. */
  readonly grep: string;
  /** Whether acknowledgements and wake-ups are shown, too. */
  readonly all: boolean;
}

/** A line that passes the filter. A hidden one is only counted. */
export interface ChosenLine {
  readonly text: string;
  readonly isHidden: boolean;
}

export function chooseLines(lines: readonly TraceLine[], filter: TraceFilter, run: RunHosts): ChosenLine[] {
  const { focus, from, all } = filter;
  const sought = filter.grep.toLowerCase();
  return lines.flatMap((line) => {
    if (line.seq < from || !isInFocus(line, focus)) return [];
    // A message appears once: where it arrives, or else where it was sent.
    if (line.to !== undefined && (focus?.includes(line.to) ?? true)) return [];
    const text = formatEvent(shownAs(line, focus), run);
    // Without the number and the time, which `7` would find in every other line.
    const words = text.replace(/^\s*\S+\s+\S+ s /, '');
    return words.toLowerCase().includes(sought) ? [{ text, isHidden: line.isMinor === true && !all }] : [];
  });
}

export function isInFocus({ host, hits = [host] }: TraceLine, focus: TraceFilter['focus']): boolean {
  return focus === null || hits.some((one) => focus.includes(one));
}

function shownAs(line: TraceLine, focus: TraceFilter['focus']): TracedEvent {
  const { kind, hits } = line;
  if (kind === 'heal') return { ...line, host: -1 };
  if (hits !== undefined) return { ...line, host: hits.find((one) => focus?.includes(one) ?? true) ?? -1 };
  return { ...line, ...line.shown };
}

/** `   3,905    4.179 s  n2  deliver  …` */
export function formatEvent(event: TracedEvent, run: RunHosts): string {
  const host = event.host < 0 ? '' : hostName(event.host, run);
  const width = Math.max(3, ...(run.hostNames ?? []).map((name) => name.length));
  return `${exact(event.seq).padStart(8)} ${instant(event.at).padStart(10)}  ${host.padEnd(width)} ${event.kind.padEnd(8)} ${eventText(event, run)}`.trimEnd();
}

export function formatHidden(count: number): string {
  const what = count === 1 ? 'acknowledgement or wake-up is' : 'acknowledgements and wake-ups are';
  return `${exact(count)} ${what} hidden: --all shows them.`;
}
