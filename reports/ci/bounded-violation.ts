/** A violation with bounded texts and lists, for files that are to stay small whatever a process says. */
import type { ExplainedViolation, ViolationKind } from '../result/tally.ts';
import { counted } from '../words/figures.ts';
import { cut, visible } from '../words/visible-text.ts';

const maxText = 1_000;
/** Pieces of evidence, lines of details, faults in force. */
const maxPieces = 40;
/** Room for the line that says how many are left out. */
const noteMax = 40;

/** Names and texts cut, and made visible; the end of a list says how much is left out. */
export function boundedKind(kind: ViolationKind): ViolationKind {
  const { property, example, smallest } = kind;
  return {
    ...kind,
    property: bounded(property),
    example: boundedViolation(example),
    ...(smallest !== undefined && { smallest: boundedViolation(smallest) }),
  };
}

/** The same data with all its texts bounded. */
function bounded<T>(data: T): T {
  if (typeof data === 'string') return cut(visible(data), maxText) as T;
  if (Array.isArray(data)) return data.map(bounded) as T;
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map((entry) => bounded(entry))) as T;
}

function boundedViolation(violation: ExplainedViolation): ExplainedViolation {
  const { finding, scenario, inForce, lastEvents, explanation } = violation;
  const { evidence, details, about } = finding;
  const rest = (all: readonly unknown[]): string => `… and ${all.length - maxPieces} more`;
  const last = evidence[maxPieces - 1];
  return {
    ...violation,
    ...bounded({ scenario, inForce: inForce.slice(0, maxPieces), lastEvents }),
    ...(explanation !== undefined && { explanation: bounded(explanation) }),
    finding: bounded({
      ...finding,
      evidence: [
        ...evidence.slice(0, maxPieces),
        ...(evidence.length > maxPieces ? [{ ...last!, text: rest(evidence) }] : []),
      ],
      ...(details !== undefined && {
        details: [...details.slice(0, maxPieces), ...(details.length > maxPieces ? [rest(details)] : [])],
      }),
      ...(about !== undefined && { about: Object.fromEntries(Object.entries(about).slice(0, maxPieces)) }),
    }),
  };
}

/**
 * Lines of at most `max` characters together. Those in the middle go, because the beginning has the message,
 * and the end has the condition and the commands.
 */
export function withoutMiddle(lines: readonly string[], max: number): readonly string[] {
  const fitting = (some: readonly string[], room: number): number => {
    let size = 0;
    const over = some.findIndex((line) => (size += line.length + 1) > room);
    return over < 0 ? some.length : over;
  };
  if (fitting(lines, max) === lines.length) return lines;
  const half = (max - noteMax) / 2;
  const [from, to] = [fitting(lines, half), lines.length - fitting(lines.toReversed(), half)];
  return [...lines.slice(0, from), `  … ${counted(to - from, 'line')} left out`, ...lines.slice(to)];
}
