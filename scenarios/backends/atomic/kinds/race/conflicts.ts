/**
 * Decides whether the order of two operations can matter, and how likely they are to race. Most rules that a
 * database does not enforce are about unique values and references (Bailis et al., Feral Concurrency Control,
 * SIGMOD 2015).
 */
import { common, isAmong } from '../../../../../properties/backends/atomic/areas.ts';
import type { Operation, Survey } from '../../requests/operations.ts';
import { fieldNamesOf, mayShare, removes } from '../../requests/partners.ts';

export interface Conflict {
  /** Lower ranks come first. */
  readonly rank: number;
  readonly isLikely: boolean;
  /** The one that checks what the other writes. A trial holds it first. */
  readonly checker: Operation;
  /** The reads and writes in which the two meet. */
  readonly statements: string;
}

/** From the most promising. A hazard is a read without a lock before a write: see `survey/hazards.ts`. */
const RANKS = [
  'itself, with a hazard',
  'itself',
  // Two such requests race less often than two that add something.
  'itself, idempotent',
  'one removes what the other refers to',
  'each writes into a hazard of the other',
  'one writes into a hazard of the other',
  'each looks up what the other writes',
  'one looks up what the other writes',
  'both only change the same area',
] as const;

type Reason = (typeof RANKS)[number];

const LAST_LIKELY: Reason = 'each writes into a hazard of the other';

/** Null: the order of the two cannot matter. */
export function conflictOf(operation: Operation, other: Operation, survey: Survey): Conflict | null {
  const { read, incidental, queues } = survey.roles;
  const met = (used: readonly string[], { writes }: Operation): readonly string[] =>
    common(writes, used).filter(
      (area) => !incidental.includes(area) && !queues.includes(area) && isAmong(area, read),
    );
  const threatens = (writer: Operation, { hazards }: Operation): boolean => met(hazards, writer).length > 0;
  const checks = (reader: Operation, writer: Operation): boolean => met(reader.lookups, writer).length > 0;
  const both = [[operation, other] as const, [other, operation] as const];
  const reasonOf = (): Reason | null => {
    if (operation === other) {
      if (operation.hazards.length > 0) return 'itself, with a hazard';
      return /^(PUT|PATCH|DELETE) /.test(operation.name) ? 'itself, idempotent' : 'itself';
    }
    const checkers = both.filter(([a, b]) => checks(a, b)).length;
    const threats = both.filter(([a, b]) => threatens(a, b)).length;
    if (checkers > 0 && both.some(([a, b]) => removesTargetOf(a, b, survey.operations)))
      return 'one removes what the other refers to';
    if (threats > 0)
      return threats === 2
        ? 'each writes into a hazard of the other'
        : 'one writes into a hazard of the other';
    if (checkers > 0)
      return checkers === 2 ? 'each looks up what the other writes' : 'one looks up what the other writes';
    const shared = [...met([...operation.reads, ...operation.writes], other), ...met(other.reads, operation)];
    return shared.length > 0 || (operation.usesMemory && other.usesMemory)
      ? 'both only change the same area'
      : null;
  };
  const reason = reasonOf();
  if (reason === null) return null;
  const exposure = (reader: Operation, writer: Operation): number =>
    2 * Number(threatens(writer, reader)) + Number(checks(reader, writer));
  const meeting = both.map(([reader, writer]) => {
    const areas = met(reader.reads, writer);
    const reads = reader.statements.filter((step) => common(step.reads, areas).length > 0);
    const writes = writer.statements.filter((step) => common(step.writes, areas).length > 0);
    return JSON.stringify([reads, writes].map((steps) => steps.map(({ name }) => name).sort()));
  });
  return {
    rank: RANKS.indexOf(reason),
    isLikely: RANKS.indexOf(reason) <= RANKS.indexOf(LAST_LIKELY),
    checker: exposure(other, operation) > exposure(operation, other) ? other : operation,
    statements: meeting.sort().join(),
  };
}

function removesTargetOf(remover: Operation, other: Operation, all: readonly Operation[]): boolean {
  const fieldsIn = (operation: Operation, place: string): readonly string[] =>
    fieldNamesOf(operation).filter((name) => name.startsWith(place));
  const target = fieldsIn(remover, 'path').at(-1);
  return (
    removes(remover) &&
    target !== undefined &&
    fieldsIn(other, 'body').some(
      (name) => !other.unique.includes(name) && mayShare(remover, target, other, name, all),
    )
  );
}
